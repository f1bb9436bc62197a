package io.slotkeeper.core.diagnosis;

import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.safety.Origin;
import io.slotkeeper.core.safety.Relation;
import io.slotkeeper.core.safety.WaitReason;
import java.util.Optional;

/** The conditions of the analysis table. All methods are pure. */
public final class ShardConditions {

    private ShardConditions() {}

    static boolean allDown(ShardView view) {
        return !view.anyNode(node -> !node.isDown());
    }

    /**
     * Returns whether the primary is up, but its data is foreign or lacks writes that a replica still holds.
     *
     * <p>A primary that was emptied by {@code FLUSHALL} does not match, because it keeps the replication id that its replicas
     * share. A shard without slots has no data to lose. If the shard protects confirmed writes, every restart matches.
     */
    public static boolean primaryLacksData(ShardView view) {
        return view.primary().isUpAs(NodeRole.PRIMARY)
                && !view.shard().slots().isEmpty()
                && (view.hasPrimaryRestarted()
                        || view.data().isForeign(view.primary())
                        || view.anyReplica(replica ->
                                view.blocksFullSyncs() ? hasMoreData(view, replica) : holdsLostData(view, replica)));
    }

    private static boolean hasMoreData(ShardView view, ObservedNode replica) {
        return replica.isUpAs(NodeRole.REPLICA)
                ? view.data().hasMoreThanPrimary(replica)
                : isFormerPrimaryWithMoreData(view, replica);
    }

    /**
     * Returns whether a former primary still claims the slots and has data that its successor has lost. That happens
     * when the successor died and restarted with older data before the two nodes could exchange gossip.
     */
    private static boolean isFormerPrimaryWithMoreData(ShardView view, ObservedNode replica) {
        return claims(view, replica)
                && view.primary().isUpAs(NodeRole.PRIMARY)
                && view.primary().reports(ReportedNodeState::isUnverified)
                && view.data().hasMoreThanPrimary(replica);
    }

    /**
     * Returns whether a replica's promotion must wait until a former primary with more data has become a replica, so
     * that the two can be compared.
     *
     * <p>A former primary whose slots differ from its successor's never becomes a replica, because it would delete its
     * keys. In that case the replica does not wait if it was in sync, or if its replication history covers that of the
     * former primary.
     */
    public static boolean mustWaitForFormerPrimary(ShardView view, ObservedNode replica) {
        boolean synced = replica.reports(ReportedNodeState::synced);
        return view.anyReplica(former -> isFormerPrimaryWithMoreData(view, former)
                && (haveSameSlots(former, view.primary()) || !(synced || covers(view, replica, former))));
    }

    private static boolean haveSameSlots(ObservedNode one, ObservedNode other) {
        return one.reportedState()
                .map(ReportedNodeState::slots)
                .equals(other.reportedState().map(ReportedNodeState::slots));
    }

    private static boolean covers(ShardView view, ObservedNode one, ObservedNode other) {
        return one.reportedState().isPresent()
                && view.data()
                        .compare(one, other)
                        .filter(Relation::includesOther)
                        .isPresent();
    }

    /**
     * Returns whether a primary blocks full syncs because a replica may have data that it lacks, and the operator has
     * to choose which data to keep.
     */
    static boolean fullSyncWithheld(ShardView view) {
        return view.primary().isUpAs(NodeRole.PRIMARY)
                && view.blocksFullSyncs()
                && view.anyReplica(replica -> isUndecided(view, replica));
    }

    /** Returns whether a primary blocks full syncs because a replica cannot be compared with it yet. */
    public static boolean fullSyncPostponed(ShardView view) {
        return view.anyReplica(replica -> !replica.isUpWithState()
                && (view.isPrimaryUnverified() || !replica.awaitsFirstHeartbeat())
                && mayOverwrite(view, replica));
    }

    /**
     * Returns whether the primary blocks full syncs, and a full sync could overwrite data that only this replica has.
     */
    public static boolean mayOverwrite(ShardView shard, ObservedNode replica) {
        return shard.blocksFullSyncs()
                && !shard.shard().slots().isEmpty()
                && shard.primary().isUpAs(NodeRole.PRIMARY)
                && shard.evidence().fullSyncObstacle(replica).isPresent();
    }

    /** Returns whether it is impossible to determine which of the two nodes has the authoritative data. */
    static boolean isUndecided(ShardView view, ObservedNode replica) {
        return replica.isUpAs(NodeRole.REPLICA)
                && view.evidence()
                        .fullSyncObstacle(replica)
                        .filter(WaitReason::protectsData)
                        .isPresent()
                && !view.data().hasMoreThanPrimary(replica);
    }

    /** Returns whether a replica has received no replication data for a while or is stale, although its primary is up. */
    static boolean replicaCutOff(ShardView view) {
        return view.primary().isUp() && view.anyReplica(replica -> replica.isCutOff() || lagsFarBehind(view, replica));
    }

    /** A link that drops packets appears to be up for a minute. */
    static boolean lagsFarBehind(ShardView view, ObservedNode replica) {
        return replica.isUp()
                && replica.follows(view.primary().id())
                && view.data().isStale(replica);
    }

    /**
     * Ignores a replica that has never synced: it is about to run a full sync, and the primary's data set may be
     * legitimately empty.
     */
    private static boolean holdsLostData(ShardView view, ObservedNode replica) {
        ReportedNodeState primary = view.primary().reportedState().orElseThrow();
        return Positions.isBlank(view, view.primary())
                && replica.isUpAs(NodeRole.REPLICA)
                && !view.data().isForeign(replica)
                && replica.reportedState()
                        .filter(v -> v.keys() > 0 && v.synced())
                        .filter(v -> !v.replicationId().equals(primary.replicationId()))
                        .isPresent();
    }

    /**
     * Returns whether the primary's agent is lost, and neither the leader nor any replica's agent can reach the
     * primary.
     */
    static boolean primaryUnreachable(ShardView view) {
        return isCutOff(view) && !replicaMaySeePrimary(view);
    }

    /** Returns whether the agent of any replica has reached the primary, or its probe is still awaited. */
    public static boolean replicaMaySeePrimary(ShardView view) {
        return view.anyReplica(replica -> maySeePrimary(view, replica));
    }

    /**
     * Returns whether a replica's agent can reach the primary, but the leader cannot. An unguarded primary does not
     * match, because it would keep accepting writes.
     */
    static boolean primaryPartitioned(ShardView view) {
        return isCutOff(view) && view.primary().stopsWithoutLease() && replicaSeesPrimary(view);
    }

    /** Returns whether the agent of any replica has reached the primary. */
    public static boolean replicaSeesPrimary(ShardView view) {
        return view.anyReplica(
                replica -> replica.agentAlive() && replica.seesPrimary().orElse(false));
    }

    /** Returns whether the primary's agent is lost, and the leader cannot reach the primary. */
    static boolean isCutOff(ShardView view) {
        return view.primary().agentLost()
                && view.primary().reachable().filter(reached -> !reached).isPresent();
    }

    /**
     * An agent that has not probed the primary yet may reach it, unless its replication link is down. A link that is up
     * proves little, because a broken link takes long to time out.
     */
    private static boolean maySeePrimary(ShardView view, ObservedNode replica) {
        return replica.agentAlive()
                && replica.seesPrimary()
                        .orElseGet(() -> replica.follows(view.primary().id()));
    }

    /**
     * Returns whether the primary restarted before it was seen to be down, and rejects clients while it loads its data,
     * although a replica has that data.
     */
    static boolean loading(ShardView view) {
        return view.primary().isIn(ProcessState.LOADING)
                && !view.primary().runId().isEmpty()
                && view.anyReplica(replica -> replica.isUpAs(NodeRole.REPLICA)
                        && replica.reports(v -> v.synced() && !Positions.isBlank(view, replica)));
    }

    /** Returns whether the primary is up and responds, but rejects writes or clients. */
    static boolean refusesWrites(ShardView view) {
        return view.primary().isUpAs(NodeRole.PRIMARY)
                && view.primary().obstacle().isPresent();
    }

    static boolean primaryBusy(ShardView view) {
        return view.primary().isIn(ProcessState.BUSY, ProcessState.SILENT)
                && !view.primary().isHidden();
    }

    static boolean agentLost(ShardView view) {
        return view.anyNode(ObservedNode::agentLost) && !primaryUnreachable(view) && !primaryPartitioned(view);
    }

    static boolean splitClaim(ShardView view) {
        return view.shard().state() == ShardState.ACTIVE && view.anyReplica(replica -> claims(view, replica));
    }

    /**
     * Returns whether a node that is a replica in the slot map reports itself as a primary that owns slots of the
     * shard.
     */
    public static boolean claims(ShardView view, ObservedNode replica) {
        return replica.isUpAs(NodeRole.PRIMARY)
                && replica.reports(v -> v.slots().intersects(view.shard().slots()));
    }

    /** Returns whether a node stays detached from the primary, because only the operator may give up its keys. */
    public static boolean wouldLoseKeysAsReplica(ShardView view, ObservedNode node) {
        if (!node.isUpWithState() || view.isAttached(node) || !view.primary().isUpAs(NodeRole.PRIMARY)) {
            return false;
        }
        return (keepsKeysWhenAttached(view, node)
                        ? view.evidence().attach(node)
                        : view.evidence().wipe(node))
                .waitReason()
                .filter(WaitReason::protectsData)
                .isPresent();
    }

    /**
     * A cluster primary keeps its keys only if gossip demotes it, which needs a successor with the same slots. If the node
     * would win instead, the two meet only if the successor is about to be replaced anyway.
     */
    private static boolean keepsKeysWhenAttached(ShardView view, ObservedNode node) {
        if (view.shard().isStandalone() || node.isUpAs(NodeRole.REPLICA)) {
            return true;
        }
        return view.isPrimaryUnverified()
                && haveSameSlots(node, view.primary())
                && (node.reportedState().orElseThrow().configEpoch()
                                < view.primary().reportedState().orElseThrow().configEpoch()
                        || view.data().hasMoreThanPrimary(node));
    }

    /** A replica's copy of another shard does not count, because it is repaired without the operator. */
    static boolean foreignData(ShardView view) {
        return view.anyNode(node -> holdsForeignData(view, node));
    }

    static boolean holdsForeignData(ShardView view, ObservedNode node) {
        // Nothing can stop the full sync of a node that already follows an open primary.
        return view.data().originOf(node) == Origin.FOREIGN
                && node.isUp()
                && !(view.isAttached(node) && view.primary().isUpAs(NodeRole.PRIMARY) && !view.blocksFullSyncs());
    }

    /** Returns whether the operator has to choose between the primary's data and another node's. */
    public static boolean hasDataConflict(ShardView view) {
        return fullSyncWithheld(view)
                || view.anyReplica(replica -> wouldLoseKeysAsReplica(view, replica))
                || (view.primary().isUpAs(NodeRole.PRIMARY) && view.data().isForeign(view.primary()));
    }

    static boolean wrongPrimary(ShardView view) {
        return view.anyReplica(replica -> followsWrongPrimary(view, replica));
    }

    /**
     * Returns whether a replica that is up replicates from a node other than the primary in the slot map, or from no
     * node.
     */
    static boolean followsWrongPrimary(ShardView view, ObservedNode replica) {
        return replica.isUp()
                && replica.reports(
                        v -> !v.primary().equals(Optional.of(view.primary().id())));
    }

    static boolean replicaDown(ShardView view) {
        return view.anyReplica(ShardConditions::isUnavailable);
    }

    static boolean isUnavailable(ObservedNode replica) {
        return replica.isReplacedAtAddress()
                || replica.isIn(ProcessState.GONE)
                || (replica.isBlocked() && !replica.isHidden());
    }

    /**
     * Returns whether no replica is up. A replica whose first heartbeat is still awaited, as after a leader change,
     * does not count as down.
     */
    static boolean withoutReplica(ShardView view) {
        return !view.anyReplica(r -> r.isUp() || r.awaitsFirstHeartbeat());
    }

    /**
     * Returns whether the primary and a replica are up, but no replica has finished its first sync, so none could be
     * promoted.
     */
    static boolean awaitsFirstSync(ShardView view) {
        return view.primary().isUp()
                && view.anyReplica(ObservedNode::isUp)
                && !view.anyReplica(r -> r.isUp() && r.reports(ReportedNodeState::synced));
    }
}
