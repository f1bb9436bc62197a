package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.NodeId;
import java.util.Set;
import java.util.TreeSet;

/**
 * Adds a node to the {@link ClusterState#sentinelTargets()}, or removes it. The record adds no history event.
 *
 * <p>A primary is never removed. It may have been promoted again since the removal was proposed, and a coordinator does
 * not report lookups of a node that is still listed.
 *
 * @param node the node
 * @param targeted true if a Sentinel client was directed to the node; false if its clients have been disconnected
 */
public record SentinelTargetChanged(NodeId node, boolean targeted) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        Set<NodeId> targets = new TreeSet<>(state.sentinelTargets());
        if (targeted) {
            targets.add(node);
        } else if (state.map()
                .shardOf(node)
                .filter(shard -> shard.primary().id().equals(node))
                .isEmpty()) {
            targets.remove(node);
        }
        return ApplyOutcome.unpublished(state.withSentinelTargets(targets));
    }
}
