package io.slotkeeper.core.driver.cluster;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardConditions;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.safety.ReplicationHistory;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds a replica that has become the primary without an election. Either the operator ran {@code CLUSTER FAILOVER}, or
 * an election was aborted after its promotion had taken effect. Both nodes must report the change, unless the old
 * primary is down: Valkey can fail over while it shuts down.
 */
final class UnelectedPrimary {
    private UnelectedPrimary() {}

    static Optional<ObservedNode> of(ClusterModel context, ShardView view) {
        if (view.primary().isUpAs(NodeRole.REPLICA)) {
            return primaryFollowedByOldPrimary(view);
        }
        if (view.primary().isDown() && view.anyReplica(replica -> ShardConditions.claims(view, replica))) {
            return view.primary().reportedState().flatMap(last -> successorOf(context, view, last));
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
                && view.primary().reportedState().orElseThrow().slots().isEmpty();
    }

    private static Optional<ObservedNode> primaryFollowedByOldPrimary(ShardView view) {
        return view.primary()
                .reportedState()
                .flatMap(ReportedNodeState::primary)
                .flatMap(view::replica)
                .filter(replica -> replica.isUp()
                        && replica.reports(v -> v.isPrimaryOf(view.shard().slots())));
    }

    private static Optional<ObservedNode> takerOfSlots(ClusterModel context, ShardView view) {
        ReportedNodeState loser = view.primary().reportedState().orElseThrow();
        return claimantsWithHigherEpoch(view, loser)
                .filter(node -> wasReplicaOf(context, node, loser))
                .findFirst();
    }

    private static Stream<ObservedNode> claimantsWithHigherEpoch(ShardView view, ReportedNodeState loser) {
        return view.replicas().stream()
                .filter(node -> ShardConditions.claims(view, node)
                        && node.reportedState().orElseThrow().configEpoch() > loser.configEpoch());
    }

    /**
     * Returns the successor of a primary that is down, but only if it is not known to lack any writes. The old primary
     * may still come back with its data.
     */
    private static Optional<ObservedNode> successorOf(ClusterModel context, ShardView view, ReportedNodeState dead) {
        return claimantsWithHigherEpoch(view, dead)
                .filter(node -> wasReplicaOf(context, node, dead))
                .filter(node -> knowSameElections(node, view.primary()) && hadAllWrites(view, node))
                .findFirst()
                .filter(node -> !hasMigratingSlots(context, view.shard()));
    }

    /**
     * Compares the other nodes with the offset at which the successor took over. Later writes to the successor do not
     * make up for missed ones.
     */
    private static boolean hadAllWrites(ShardView view, ObservedNode successor) {
        long takeoverOffset = successor.data().orElseThrow().startOffset();
        return !view.anyNode(other -> view.lagBytes(other) >= 0 && other.offset() > takeoverOffset);
    }

    /**
     * Returns whether slots are migrating from or to the shard. Only a promote command passes on their IMPORTING or
     * MIGRATING state.
     */
    private static boolean hasMigratingSlots(ClusterModel context, Shard shard) {
        return !InheritedSlotStates.of(context, shard).isEmpty()
                || context.state()
                        .operations()
                        .batches()
                        .map(SlotBatch::move)
                        .anyMatch(move ->
                                move.from().equals(shard.id()) || move.to().equals(shard.id()));
    }

    /**
     * Returns whether both replication histories end with the same elections. This is false for an aborted candidate
     * whose old primary has kept serving.
     */
    private static boolean knowSameElections(ObservedNode one, ObservedNode other) {
        return one.data().isPresent()
                && other.data().isPresent()
                && history(one).election() == history(other).election()
                && history(one).newestElection() == history(other).newestElection();
    }

    private static ReplicationHistory history(ObservedNode node) {
        return node.data().flatMap(DataReport::history).orElse(ReplicationHistory.NONE);
    }

    /** Describes the state of the primary in the slot map, as the end of a sentence about that node. */
    static String describeReplacedPrimary(ShardView view) {
        if (view.primary().isDown()) {
            return "is down.";
        }
        return isLeftWithoutSlots(view) ? "has lost its slots." : "is now its replica.";
    }

    /**
     * Returns whether the node's current process has replicated from the primary. This rules out a former primary that
     * has won by gossip and holds older data.
     */
    private static boolean wasReplicaOf(ClusterModel context, ObservedNode node, ReportedNodeState primary) {
        return context.sessionOf(node.node())
                .flatMap(AgentSession::previousState)
                .filter(before -> before.runId().equals(node.runId())
                        && before.replicationId().equals(primary.replicationId()))
                .isPresent();
    }
}
