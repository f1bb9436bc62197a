package io.slotkeeper.core.driver.cluster;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;

/**
 * Detects a shard whose primary was demoted while no other node serves its slots. This happens when gossip lets a claim
 * win that its owner has already given up. Nodes that are down or fenced may still claim the slots.
 *
 * <p>A node whose agent is silent may have been promoted manually, so it counts as possibly serving. The exception is
 * when the primary is known to have lost to another node, and no node replicates from the silent one. All methods are
 * pure functions.
 */
final class MissingPrimary {
    private MissingPrimary() {}

    static boolean isDetected(ShardView view) {
        return view.primary().isUpAs(NodeRole.REPLICA) && !view.anyReplica(replica -> mayServe(view, replica));
    }

    /**
     * Returns whether the demoted primary is a replica of no node. Redis 7.2 and 8 can get into that state, and reject
     * a takeover in it. Any other node may lack the newest writes, so the operator must decide.
     */
    static boolean cannotTakeOver(ObservedNode node) {
        return node.reportedState().flatMap(ReportedNodeState::primary).isEmpty();
    }

    private static boolean mayServe(ShardView view, ObservedNode node) {
        if (node.isUp()) {
            return node.reportedState()
                    .filter(v -> !v.slots().isEmpty() && !v.fenced())
                    .isPresent();
        }
        return !node.isDown() && !(node.agentLost() && hasLostToReplica(view) && !hasReplica(view, node));
    }

    /**
     * Returns whether the primary lost its slots to a node that is now a replica. A primary that loses its slots
     * replicates from the winner.
     */
    private static boolean hasLostToReplica(ShardView view) {
        return view.primary()
                .reportedState()
                .flatMap(ReportedNodeState::primary)
                .flatMap(view::replica)
                .filter(winner -> winner.isUpAs(NodeRole.REPLICA))
                .isPresent();
    }

    private static boolean hasReplica(ShardView view, ObservedNode node) {
        return view.anyNode(other -> other.isUp() && other.follows(node.id()));
    }
}
