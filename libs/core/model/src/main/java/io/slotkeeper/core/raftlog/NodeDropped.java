package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.Map;

/**
 * Unregisters a node that is in no shard and is down. The node registers again if it comes back.
 *
 * @param node the node id
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record NodeDropped(NodeId node, long atMillis) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        Node dropped = state.nodes().get(node);
        if (dropped == null) {
            return ApplyOutcome.unpublished(state);
        }
        require(state.map().shardOf(node).isEmpty(), RejectReason.WRONG_STATE, "node " + node + " is in a shard");
        String text = "Node " + node.abbreviated() + " of agent " + dropped.agent()
                + " is in no shard and is down, so it was unregistered.";
        ClusterState next = state.withoutNode(node);
        if (next.nodeOfAgent(dropped.agent()).isEmpty()) {
            next = next.withExternalAddresses(SortedMaps.without(state.map().externalAddresses(), dropped.agent()));
        }
        return ApplyOutcome.unpublished(next.withHistory(atMillis, "", type(), "NODE_DROPPED", text, Map.of()));
    }
}
