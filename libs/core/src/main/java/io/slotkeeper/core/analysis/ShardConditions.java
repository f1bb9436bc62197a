package io.slotkeeper.core.analysis;

import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReplicationHistory;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.Optional;

/** The conditions of the analysis table. All methods are pure. */
public final class ShardConditions {
    /** A node with more than this multiple of the primary's keys is assumed to hold data that the primary has lost. */
    private static final long FAR_MORE_KEYS_FACTOR = 2;

    private ShardConditions() {}

    static boolean allDown(ShardView view) {
        return !view.anyNode(node -> !node.isDown());
    }

    /**
     * Returns whether the primary is up but has lost data that a replica still holds under an earlier replication id.
     *
     * <p>A primary that was emptied by {@code FLUSHALL} does not match, because it keeps the replication id that its
     * replicas share. A primary that has just started, and therefore blocks full syncs, is judged by {@link DataComparison}:
     * it may have loaded old data, or accepted a few writes before it was checked. A shard without slots has no data to lose. If the shard protects confirmed writes, every
     * restart matches.
     */
    public static boolean restartedEmpty(ShardView view) {
        return view.primary().isUpAs(NodeRole.PRIMARY)
                && !view.shard().slots().isEmpty()
                && (view.hasPrimaryRestarted()
                        || view.anyReplica(replica -> blocksFullSyncs(view)
                                ? hasMoreData(view, replica)
                                : holdsLostData(
                                        replica, view.primary().reportedState().orElseThrow())));
    }

    private static boolean blocksFullSyncs(ShardView view) {
        return view.primary()
                .reportedState()
                .filter(ReportedNodeState::fullSyncBlocked)
                .isPresent();
    }

    private static boolean hasMoreData(ShardView view, ObservedNode replica) {
        return replica.isUpAs(NodeRole.REPLICA)
                ? DataComparison.of(view.primary(), replica) == DataComparison.LESS
                : isFormerPrimaryWithMoreData(view, replica);
    }

    /**
     * Returns whether a former primary still claims the slots and has data that its successor has lost. That happens
     * when the successor died and restarted with older data before the two nodes could exchange gossip.
     */
    private static boolean isFormerPrimaryWithMoreData(ShardView view, ObservedNode replica) {
        return claims(view, replica)
                && view.primary().isUpAs(NodeRole.PRIMARY)
                && view.primary()
                        .reportedState()
                        .filter(ReportedNodeState::isUnverified)
                        .isPresent()
                && DataComparison.of(view.primary(), replica) == DataComparison.LESS;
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
        boolean synced =
                replica.reportedState().filter(ReportedNodeState::synced).isPresent();
        return view.anyReplica(former -> isFormerPrimaryWithMoreData(view, former)
                && (haveSameSlots(former, view.primary()) || !(synced || covers(replica, former))));
    }

    private static boolean haveSameSlots(ObservedNode one, ObservedNode other) {
        return one.reportedState()
                .map(ReportedNodeState::slots)
                .equals(other.reportedState().map(ReportedNodeState::slots));
    }

    private static boolean covers(ObservedNode one, ObservedNode other) {
        Optional<ReplicationHistory> otherHistory = other.data().flatMap(DataReport::history);
        return otherHistory.flatMap(ReplicationHistory::last).isPresent()
                && one.data()
                        .flatMap(DataReport::history)
                        .filter(newer -> newer.covers(otherHistory.get()))
                        .isPresent();
    }

    /**
     * Returns whether a primary blocks full syncs because a replica may have data that it lacks, and the operator has
     * to choose which data to keep.
     */
    static boolean fullSyncWithheld(ShardView view) {
        return view.primary().isUpAs(NodeRole.PRIMARY)
                && blocksFullSyncs(view)
                && view.anyReplica(replica -> isUndecided(view.primary(), replica));
    }

    /** Returns whether a restarted primary blocks full syncs because a replica cannot be compared with it yet. */
    static boolean fullSyncPostponed(ShardView view) {
        return view.anyReplica(replica -> !replica.isUpWithState() && mayOverwrite(view, replica));
    }

    /**
     * Returns whether the primary blocks full syncs, and a full sync could overwrite data that only this replica has.
     */
    public static boolean mayOverwrite(ShardView shard, ObservedNode replica) {
        ObservedNode primary = shard.primary();
        if (shard.shard().slots().isEmpty()
                || !primary.isUpAs(NodeRole.PRIMARY)
                || primary.reportedState()
                        .filter(ReportedNodeState::fullSyncBlocked)
                        .isEmpty()) {
            return false;
        }
        return replica.isUpWithState()
                ? DataComparison.of(primary, replica) != DataComparison.ALL
                : primary.reportedState()
                        .filter(ReportedNodeState::isUnverified)
                        .isPresent();
    }

    /** Returns whether it is impossible to determine which of the two nodes has the authoritative data. */
    static boolean isUndecided(ObservedNode primary, ObservedNode replica) {
        return replica.isUpAs(NodeRole.REPLICA)
                && DataComparison.of(primary, replica).isUndecided();
    }

    /** Returns whether a replica has received no replication data for a while, although its primary is up. */
    static boolean replicaCutOff(ShardView view) {
        return view.primary().isUp() && view.anyReplica(ObservedNode::isCutOff);
    }

    /**
     * Ignores a replica that has never synced: it is about to run a full sync, and the primary's data set may be
     * legitimately empty.
     */
    private static boolean holdsLostData(ObservedNode replica, ReportedNodeState primary) {
        return replica.isUpAs(NodeRole.REPLICA)
                && primary.keys() == 0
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
                        && replica.reportedState()
                                .filter(v -> v.synced() && v.keys() > 0)
                                .isPresent());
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
                && replica.reportedState()
                        .filter(v -> v.slots().intersects(view.shard().slots()))
                        .isPresent();
    }

    /**
     * Returns whether a node has far more keys than its shard's primary, and the replication histories do not show that
     * the primary's data is newer. If they do, the extra keys are only copies from a migration to that node.
     */
    public static boolean hasFarMoreKeys(ShardView view, ObservedNode node) {
        long keys = node.reportedState().map(ReportedNodeState::keys).orElse(0L);
        long served =
                view.primary().reportedState().map(ReportedNodeState::keys).orElse(0L);
        return keys / FAR_MORE_KEYS_FACTOR > served && !covers(view.primary(), node);
    }

    /**
     * Returns whether a former primary can become a replica only by deleting keys that the current primary may lack.
     * Only the operator can allow that.
     */
    public static boolean wouldLoseKeysAsReplica(ShardView view, ObservedNode node) {
        if (view.shard().isStandalone()) {
            // While the primary blocks full syncs, the node keeps its keys as a replica, and the two are compared.
            return node.isUpAs(NodeRole.PRIMARY)
                    && view.primary().isUpAs(NodeRole.PRIMARY)
                    && !blocksFullSyncs(view)
                    && node.reportedState().orElseThrow().keys() > 0
                    && hasFarMoreKeys(view, node);
        }
        return node.isUpAs(NodeRole.PRIMARY)
                && view.primary().isUpAs(NodeRole.PRIMARY)
                && (claims(view, node)
                        ? outranksWithOtherData(view.primary(), node)
                        : node.reportedState().filter(v -> v.slots().isEmpty()).isPresent()
                                && (hasFarMoreKeys(view, node) || mayLack(view.primary(), node)));
    }

    private static boolean mayLack(ObservedNode primary, ObservedNode node) {
        return primary.reportedState().filter(ReportedNodeState::isUnverified).isPresent()
                && (DataComparison.of(primary, node).isUndecided()
                        || DataComparison.of(primary, node) == DataComparison.LESS);
    }

    /**
     * Returns whether gossip would demote the primary if the two nodes met, while it is unknown which of them has the
     * authoritative data.
     */
    private static boolean outranksWithOtherData(ObservedNode primary, ObservedNode former) {
        ReportedNodeState serving = primary.reportedState().orElseThrow();
        return serving.isUnverified()
                && former.reportedState().orElseThrow().configEpoch() >= serving.configEpoch()
                && haveSameSlots(former, primary)
                && DataComparison.of(primary, former).isUndecided();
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
                && replica.reportedState()
                        .filter(v ->
                                !v.primary().equals(Optional.of(view.primary().id())))
                        .isPresent();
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
                && !view.anyReplica(r -> r.isUp()
                        && r.reportedState().filter(ReportedNodeState::synced).isPresent());
    }
}
