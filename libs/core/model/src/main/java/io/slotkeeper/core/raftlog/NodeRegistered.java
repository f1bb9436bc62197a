package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.Node;
import java.util.List;
import java.util.Map;

/**
 * Registers a node that an agent reports for the first time, or updates its address, zone or agent name.
 *
 * @param node the current details of the node
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record NodeRegistered(Node node, long atMillis) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        if (node.equals(state.nodes().get(node.id()))) {
            return ApplyOutcome.unpublished(state);
        }
        String code = code(state.nodes().get(node.id()));
        String text = "Agent " + node.agent() + " registered node " + node.id().abbreviated() + " at " + node.address()
                + (node.zone().isEmpty() ? "." : " in zone " + node.zone() + ".");
        ClusterState registered = state.withNode(node);
        return state.map()
                .shardOf(node.id())
                .map(shard -> ApplyOutcome.published(registered, code, List.of(shard.withNode(node))))
                .orElse(ApplyOutcome.unpublished(registered))
                .withHistory(atMillis, "", type(), code, text, Map.of());
    }

    private String code(Node before) {
        if (before == null) {
            return "NODE_REGISTERED";
        }
        return before.address().equals(node.address()) ? "NODE_CHANGED" : "ADDRESS_CHANGED";
    }
}
