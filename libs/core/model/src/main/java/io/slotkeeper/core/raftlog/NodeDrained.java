package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.Map;
import java.util.Optional;

/**
 * Marks a node that the operator is about to restart. The node is not promoted until it has restarted.
 *
 * @param node the node id
 * @param runId the current run ID; a different run ID shows that the node has restarted
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record NodeDrained(NodeId node, String runId, long atMillis) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        Node known = require(
                Optional.ofNullable(state.nodes().get(node)), RejectReason.UNKNOWN_NODE, "there is no node " + node);
        String shard = state.map().shardOf(node).map(s -> s.id()).orElse("");
        String text = known.label() + " is drained for a restart: it will not be promoted until it"
                + " has restarted and is in sync.";
        return ApplyOutcome.unpublished(
                state.withMaintenance(state.maintenance().withDrained(node, runId))
                        .withHistory(atMillis, shard, type(), "NODE_DRAINED", text, Map.of()));
    }
}
