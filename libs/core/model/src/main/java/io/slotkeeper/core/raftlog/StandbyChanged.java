package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.List;
import java.util.Map;

/**
 * Records whether a node has priority 0. A replica that stops being a standby counts as joining, because it may be promoted only
 * once it is a peer of its primary's lease again.
 *
 * @param node the node
 * @param standby whether it has priority 0
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record StandbyChanged(NodeId node, boolean standby, long atMillis) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        Shard shard = require(state.map().shardOf(node), RejectReason.UNKNOWN_NODE, "node " + node + " is in no shard");
        ClusterState next = state.withReplicaRoles(state.replicaRoles().withStandby(node, standby));
        if (!standby && shard.replica(node).isPresent()) {
            next = next.withMembership(next.membership().join(List.of(node)));
        }
        String text = shard.node(node).orElseThrow().label()
                + (standby
                        ? " has priority 0, so it is never promoted automatically."
                        : " can be promoted automatically again.");
        return ApplyOutcome.unpublished(
                next.withHistory(atMillis, shard.id(), type(), "STANDBY_CHANGED", text, Map.of()));
    }
}
