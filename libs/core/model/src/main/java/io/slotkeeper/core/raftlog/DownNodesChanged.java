package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Changes which nodes of a shard the slot map lists as down. The list is advice for clients; no decision of the leader
 * depends on it. The record adds no history event, because the findings already report these nodes.
 *
 * @param shard the id of the shard
 * @param down all nodes of the shard that are down
 */
public record DownNodesChanged(String shard, List<NodeId> down) implements SlotMapRecord {
    public DownNodesChanged {
        down = List.copyOf(down);
    }

    @Override
    public ApplyOutcome change(ClusterState state) {
        Optional<Shard> changed = state.map().shard(shard);
        if (changed.isEmpty()) {
            return ApplyOutcome.unpublished(state);
        }
        SortedSet<NodeId> before = state.map().downNodes();
        SortedSet<NodeId> after = new TreeSet<>(before);
        for (NodeId member : changed.get().nodes().map(Node::id).toList()) {
            if (down.contains(member)) {
                after.add(member);
            } else {
                after.remove(member);
            }
        }
        if (after.equals(before)) {
            return ApplyOutcome.unpublished(state);
        }
        String cause = before.containsAll(after) ? "NODE_UP" : "NODE_DOWN";
        return ApplyOutcome.published(state.withDownNodes(after), cause, List.of(changed.get()));
    }
}
