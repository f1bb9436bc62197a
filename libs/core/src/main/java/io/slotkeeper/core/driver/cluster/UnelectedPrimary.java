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
 * Finds a replica that has become the primary without an election. Either the operator ran {@code CLUSTER FAILOVER}, or
 * an election was aborted after its promotion had taken effect. Both nodes must report the change, unless the old
 * primary is down: Valkey can fail over while it shuts down.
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
     * Returns whether the old primary is still a primary, but has no slots. This happens when a replica takes over
     * before it has learned of a slot migration, and so claims different slots than its primary had. The old primary
     * then does not become a replica, and deletes its keys.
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

    /**
     * Returns the successor of a primary that is down, but only if it is not known to lack any writes. The old primary
     * may still come back with its data.
     */
    private static Optional<NodeSight> heirOf(LoopContext context, ShardView view, NodeView dead) {
        return outranking(view, dead)
                .filter(node -> wasReplicaOf(context, node, dead))
                .filter(node -> knowSameElections(node, view.primary()) && hadAllWrites(view, node))
                .findFirst()
                .filter(node -> !hasSlotsOnTheMove(context, view.shard()));
    }

    /**
     * Compares the other nodes with the offset at which the successor took over. Later writes to the successor do not
     * make up for missed ones.
     */
    private static boolean hadAllWrites(ShardView view, NodeSight heir) {
        long fork = heir.data().orElseThrow().startOffset();
        return !view.anyNode(other -> view.lagBytes(other) >= 0 && other.offset() > fork);
    }

    /**
     * Returns whether slots are migrating from or to the shard. Only a promote command passes on their IMPORTING or
     * MIGRATING state.
     */
    private static boolean hasSlotsOnTheMove(LoopContext context, Shard shard) {
        return !InheritedMarks.of(context, shard).isEmpty()
                || context.state()
                        .operations()
                        .windows()
                        .map(MoveWindow::move)
                        .anyMatch(move ->
                                move.from().equals(shard.id()) || move.to().equals(shard.id()));
    }

    /**
     * Returns whether both replication histories end with the same elections. This is false for an aborted candidate
     * whose old primary has kept serving.
     */
    private static boolean knowSameElections(NodeSight one, NodeSight other) {
        return one.data().isPresent()
                && other.data().isPresent()
                && lineage(one).election() == lineage(other).election()
                && lineage(one).newestElection() == lineage(other).newestElection();
    }

    private static Lineage lineage(NodeSight node) {
        return node.data().flatMap(DataReport::lineage).orElse(Lineage.NONE);
    }

    /** Describes the state of the primary in the slot map, as the end of a sentence about that node. */
    static String fateOfPrimary(ShardView view) {
        if (view.primary().isGone()) {
            return "is down.";
        }
        return isLeftWithoutSlots(view) ? "has lost its slots." : "is now its replica.";
    }

    /**
     * Returns whether the node's current process has replicated from the primary. This rules out a former primary that
     * has won by gossip and holds older data.
     */
    private static boolean wasReplicaOf(LoopContext context, NodeSight node, NodeView primary) {
        return context.sessionOf(node.node())
                .flatMap(AgentSession::former)
                .filter(before -> before.runId().equals(node.runId())
                        && before.replicationId().equals(primary.replicationId()))
                .isPresent();
    }
}
