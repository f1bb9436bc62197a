package io.slotkeeper.simulation.comparison;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SortedSet;

/**
 * What a node that runs says of itself.
 *
 * @param primary the node that it follows; empty when it is a primary
 * @param replicas primary: how many it feeds, and how many have no link yet
 * @param link replica: whether the link to its primary is up, whether it holds a complete data set, and whether a full copy is on its way
 * @param history whose data it holds, and up to where
 * @param writes the steps whose writes it holds
 * @param configEpoch as {@code CLUSTER NODES} has it: a replica shows that of its primary
 * @param known the nodes that it knows, itself included: {@code ?} without a connection, {@code r} when it takes a node that runs for a replica
 * @param owners who it thinks owns the first slot of each shard; -1 for nobody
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

    record Replicas(long fed, long waiting) {}

    record Link(boolean up, boolean synced, boolean copying) {}

    /**
     * Replication ids and the run id, as the node names them.
     *
     * @param former that before the present one; empty for none
     */
    record History(String runId, String id, String former, long offset) {}
}
