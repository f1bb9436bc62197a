package io.slotkeeper.core.record;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.record.ApplyOutcome.RejectReason;
import java.util.Map;

/**
 * Unregisters a node that is in no shard and is down. The node registers again if it comes back.
 *
 * @param node the node id
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record NodeDropped(NodeId node, long atMillis) implements SlotMapRecord {

    @Override
    public String subject() {
        return "node " + node;
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        Node gone = state.nodes().get(node);
        if (gone == null) {
            return ApplyOutcome.unpublished(state);
        }
        if (state.map().shardOf(node).isPresent()) {
            return ApplyOutcome.rejected(state, RejectReason.WRONG_STATE, "node " + node + " is in a shard");
        }
        String text = "Node " + node.abbreviated() + " of agent " + gone.agent() + " is in no shard and is down, so it was unregistered.";
        ClusterState left = state.withoutNode(node);
        if (left.nodeOfAgent(gone.agent()).isEmpty()) {
            left = left.withOutside(Entries.without(state.map().outside(), gone.agent()));
        }
        return ApplyOutcome.unpublished(left.withHistory(atMillis, "", type(), "NODE_DROPPED", text, Map.of()));
    }
}
