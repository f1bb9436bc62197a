package io.slotkeeper.core.driver.cluster;

import io.slotkeeper.core.analysis.Evidence;
import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.operation.MoveWindow;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.Lineage;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the replica that has become primary without an election: somebody ran {@code CLUSTER FAILOVER} by hand, or an election was given up
 * although its promotion had happened. Both nodes must say so, unless the primary is gone: Valkey can hand over as it shuts down.
 */
final class UnelectedPrimary {
    private UnelectedPrimary() {}

    static Optional<NodeSight> of(LoopContext context, ShardView view) {
        if (view.primary().isUpAs(NodeRole.REPLICA)) {
            return followedBy(view);
        }
        if (view.primary().isGone() && view.anyReplica(replica -> Evidence.claims(view, replica))) {
            return view.primary().view().flatMap(last -> heirOf(context, view, last));
        }
        return isLeftWithoutSlots(view) ? takerOfSlots(context, view) : Optional.empty();
    }

    /**
     * A replica that takes over before it has heard that slots have moved claims others than its primary has. That one does not follow it then: it
     * stays a primary, and deletes its keys.
     */
    private static boolean isLeftWithoutSlots(ShardView view) {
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
        return outranking(view, loser)
                .filter(node -> wasReplicaOf(context, node, loser))
                .findFirst();
    }

    private static Stream<NodeSight> outranking(ShardView view, NodeView loser) {
        return view.replicas().stream()
                .filter(node ->
                        Evidence.claims(view, node) && node.view().orElseThrow().configEpoch() > loser.configEpoch());
    }

    /** Only one that lacks nothing as far as anybody knows: the dead primary may come back with its data. */
    private static Optional<NodeSight> heirOf(LoopContext context, ShardView view, NodeView dead) {
        return outranking(view, dead)
                .filter(node -> wasReplicaOf(context, node, dead))
                .filter(node -> knowSameElections(node, view.primary()) && hadAllWrites(view, node))
                .findFirst()
                .filter(node -> !hasSlotsOnTheMove(context, view.shard()));
    }

    /** By the offset at which it took over: its own writes since make up for nothing. */
    private static boolean hadAllWrites(ShardView view, NodeSight heir) {
        long fork = heir.data().orElseThrow().startOffset();
        return !view.anyNode(other -> view.lagBytes(other) >= 0 && other.offset() > fork);
    }

    /** Only a promotion by order brings their marks along. */
    private static boolean hasSlotsOnTheMove(LoopContext context, Shard shard) {
        return !InheritedMarks.of(context, shard).isEmpty()
                || context.state()
                        .operations()
                        .windows()
                        .map(MoveWindow::move)
                        .anyMatch(move ->
                                move.from().equals(shard.id()) || move.to().equals(shard.id()));
    }

    /** Not so a candidate that was given up, and that its primary has outlived. */
    private static boolean knowSameElections(NodeSight one, NodeSight other) {
        return one.data().isPresent()
                && other.data().isPresent()
                && lineage(one).election() == lineage(other).election()
                && lineage(one).newestElection() == lineage(other).newestElection();
    }

    private static Lineage lineage(NodeSight node) {
        return node.data().flatMap(DataReport::lineage).orElse(Lineage.NONE);
    }

    /** What has become of the primary of the map, as the end of a sentence about it. */
    static String fateOfPrimary(ShardView view) {
        if (view.primary().isGone()) {
            return "is gone.";
        }
        return isLeftWithoutSlots(view) ? "has lost its slots." : "follows it.";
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
