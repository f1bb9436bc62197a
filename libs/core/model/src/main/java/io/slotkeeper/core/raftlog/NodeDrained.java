package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.Map;

/**
 * Marks a node that the operator is about to restart. The node is not promoted until it has restarted.
 *
 * @param node the node id
 * @param runId the current run ID; a different run ID shows that the node has restarted
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record NodeDrained(NodeId node, String runId, long atMillis) implements SlotMapRecord {

    @Override
    public String subject() {
        return "drain " + node;
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        Node known = state.nodes().get(node);
        if (known == null) {
            return ApplyOutcome.rejected(state, RejectReason.UNKNOWN_NODE, "there is no node " + node);
        }
        String shard = state.map().shardOf(node).map(s -> s.id()).orElse("");
        String text = known.label() + " is drained for a restart: it will not be promoted until it"
                + " has restarted and is in sync.";
        return ApplyOutcome.unpublished(
                state.withMaintenance(state.maintenance().withDrained(node, runId))
                        .withHistory(atMillis, shard, type(), "NODE_DRAINED", text, Map.of()));
    }
}
