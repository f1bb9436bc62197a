package io.slotkeeper.core.driver.cluster;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;

/**
 * Whether a shard's primary was demoted, and nobody serves its slots: gossip let a claim win that was given up already. Nodes that are gone
 * or fenced may still claim them. One that is not heard may serve, having been promoted by hand, unless the winner is known to be another
 * and nobody replicates from it. Pure.
 */
final class Leaderless {
    private Leaderless() {}

    static boolean holds(ShardView view) {
        return view.primary().isUpAs(NodeRole.REPLICA) && !view.anyReplica(replica -> mayServe(view, replica));
    }

    /**
     * Whether the demoted primary follows no node. Redis 7.2 and 8 can get into that state, and refuse a takeover in it. Any other node may lack
     * its newest writes, so the operator has to decide.
     */
    static boolean cannotTakeOver(NodeSight node) {
        return node.view().flatMap(NodeView::primary).isEmpty();
    }

    private static boolean mayServe(ShardView view, NodeSight node) {
        if (node.isUp()) {
            return node.view().filter(v -> !v.slots().isEmpty() && !v.fenced()).isPresent();
        }
        return !node.isGone() && !(node.agentLost() && hasLostToReplica(view) && !isReplicated(view, node));
    }

    /** A primary that loses its slots follows the winner. */
    private static boolean hasLostToReplica(ShardView view) {
        return view.primary()
                .view()
                .flatMap(NodeView::primary)
                .flatMap(view::replica)
                .filter(winner -> winner.isUpAs(NodeRole.REPLICA))
                .isPresent();
    }

    private static boolean isReplicated(ShardView view, NodeSight node) {
        return view.anyNode(other -> other.isUp() && other.follows(node.id()));
    }
}
