package io.slotkeeper.core.failover;

import io.slotkeeper.core.analysis.Evidence;
import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import java.util.Optional;

/**
 * Finds the replica that has become primary without an election: somebody ran {@code CLUSTER FAILOVER} by hand, or an election was given up
 * although its promotion had happened. Both nodes must say so.
 */
final class UnelectedPrimary {
    private UnelectedPrimary() {}

    static Optional<NodeSight> of(LoopContext context, ShardView view) {
        if (view.primary().isUpAs(NodeRole.REPLICA)) {
            return followedBy(view);
        }
        return isLeftWithoutSlots(view) ? takerOfSlots(context, view) : Optional.empty();
    }

    /**
     * A replica that takes over before it has heard that slots have moved claims others than its primary has. That one does not follow it then: it
     * stays a primary, and deletes its keys.
     */
    static boolean isLeftWithoutSlots(ShardView view) {
        return view.primary().isUpAs(NodeRole.PRIMARY)
                && view.primary().view().orElseThrow().slots().isEmpty();
    }

    private static Optional<NodeSight> followedBy(ShardView view) {
        return view.primary()
                .view()
                .flatMap(NodeView::primary)
                .flatMap(view::replica)
                .filter(replica -> replica.isUp()
                        && replica.view()
                                .filter(v -> v.isPrimaryOf(view.shard().slots()))
                                .isPresent());
    }

    private static Optional<NodeSight> takerOfSlots(LoopContext context, ShardView view) {
        NodeView loser = view.primary().view().orElseThrow();
        return view.replicas().stream()
                .filter(node -> Evidence.claims(view, node)
                        && node.view().orElseThrow().configEpoch() > loser.configEpoch()
                        && wasReplicaOf(context, node, loser))
                .findFirst();
    }

    /** A former primary that has won by gossip holds older data. */
    private static boolean wasReplicaOf(LoopContext context, NodeSight node, NodeView primary) {
        return context.sessionOf(node.node())
                .flatMap(AgentSession::former)
                .filter(before -> before.runId().equals(node.runId())
                        && before.replicationId().equals(primary.replicationId()))
                .isPresent();
    }
}
