package io.slotkeeper.simulation.comparison;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SortedSet;

/**
 * The state that a running node reports. Without cluster mode, it has no epoch, known nodes or slot owners.
 *
 * @param primary the node that it replicates; empty for a primary
 * @param replicas on a primary: how many replicas are online, and how many are still waiting for a full sync or
 *     receiving it
 * @param link on a replica: whether the replication link is up, whether the data set is complete, and whether a full
 *     sync is in progress
 * @param history the replication IDs and offset of its data
 * @param writes the numbers of the steps whose writes it holds
 * @param configEpoch as in {@code CLUSTER NODES}, where a replica shows the epoch of its primary
 * @param known the nodes that it knows, itself included: {@code ?} marks a disconnected node, and {@code r} a running
 *     node that it lists as a replica
 * @param owners the node that it lists as the owner of each shard's first slot; -1 for none
 */
record ServerState(
        OptionalInt primary,
        Replicas replicas,
        Link link,
        History history,
        SortedSet<Integer> writes,
        long configEpoch,
        Map<Integer, String> known,
        List<Integer> owners) {

    record Replicas(long online, long waiting) {}

    record Link(boolean up, boolean synced, boolean copying) {}

    /**
     * The run ID and the replication IDs, as the node reports them.
     *
     * @param former the previous replication ID; empty if there is none
     */
    record History(String runId, String id, String former, long offset) {}
}
