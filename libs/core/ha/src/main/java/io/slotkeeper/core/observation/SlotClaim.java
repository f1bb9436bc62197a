package io.slotkeeper.core.observation;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.Optional;

/**
 * One row of the {@link ClaimTable}: a node's claim to slots of its shard. For a silent node, its last report counts.
 *
 * @param canWin whether the claimant is a replica in the slot map and its config epoch is at least the primary's, so
 *     that gossip could demote the primary. This can happen because a promoted replica increments the highest epoch
 *     that it knows, and may have missed the epoch of a short-lived primary
 */
public record SlotClaim(NodeId claimant, long configEpoch, Status status, boolean canWin) {
    /** How the claim relates to the slot map. */
    public enum Status {
        /** The claimant is the primary in the slot map, and is up. */
        SERVING,
        /** The claimant is the primary in the slot map, and is not up. */
        UNAVAILABLE,
        /** The claimant is a former primary that may be running, so its epoch can rise at any moment. */
        STALE_RUNNING,
        /** The claimant is a former primary whose process is down. It claims the slots again when it restarts. */
        STALE_STOPPED
    }

    /** Returns the claim of a node of the shard; empty if the node claims none of the shard's slots. */
    public static Optional<SlotClaim> of(ShardView shard, ObservedNode node) {
        ReportedNodeState nodeState = node.reportedState().orElse(null);
        if (nodeState == null
                || nodeState.role() != NodeRole.PRIMARY
                || !nodeState.slots().intersects(shard.shard().slots())) {
            return Optional.empty();
        }
        long epoch = nodeState.configEpoch();
        if (node.id().equals(shard.primary().id())) {
            Status status = node.isUp() ? Status.SERVING : Status.UNAVAILABLE;
            return Optional.of(new SlotClaim(node.id(), epoch, status, false));
        }
        Status status = node.isDown() ? Status.STALE_STOPPED : Status.STALE_RUNNING;
        return Optional.of(new SlotClaim(node.id(), epoch, status, epoch >= ClaimTable.epochOf(shard.primary())));
    }

    /** Returns whether the node claimed slots of its shard in its last report, and is not known to be down. */
    public static boolean mayBeLive(ShardView shard, ObservedNode node) {
        return !node.isDown() && of(shard, node).isPresent();
    }
}
