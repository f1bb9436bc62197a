package io.slotkeeper.core.analysis;

import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.Lineage;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.ProcessState;
import java.util.Optional;

/** The predicates of the analysis table. Pure. */
public final class Evidence {
    /** A node with more than so many times the keys holds data that its primary has lost. */
    private static final long FAR_MORE_KEYS = 2;

    private Evidence() {}

    static boolean allGone(ShardView view) {
        return !view.anyNode(node -> !node.isGone());
    }

    /**
     * The primary answers but has lost its data, while a replica holds data that was never written under the primary's
     * present replication history. A primary emptied by FLUSHALL keeps its history, so its replicas share it. One that has
     * just started, and so holds back copies, may have taken a few writes before anybody looked; or it has started from old data: see
     * {@link Coverage}. A shard without slots has nothing to lose.
     */
    public static boolean restartedEmpty(ShardView view) {
        return view.primary().isUpAs(NodeRole.PRIMARY)
                && !view.shard().slots().isEmpty()
                && view.anyReplica(replica -> holdsCopiesBack(view)
                        ? hasMore(view, replica)
                        : holdsLostData(replica, view.primary().view().orElseThrow()));
    }

    private static boolean holdsCopiesBack(ShardView view) {
        return view.primary().view().filter(NodeView::syncHeld).isPresent();
    }

    private static boolean hasMore(ShardView view, NodeSight replica) {
        return replica.isUpAs(NodeRole.REPLICA)
                ? Coverage.of(view.primary(), replica) == Coverage.LESS
                : isFormerWithMore(view, replica);
    }

    /**
     * A former primary claims the slots still and holds what its successor has lost, which died and came back with an older copy before the
     * two could hear of each other.
     */
    private static boolean isFormerWithMore(ShardView view, NodeSight replica) {
        return claims(view, replica)
                && view.primary().isUpAs(NodeRole.PRIMARY)
                && view.primary().view().filter(NodeView::isUnproven).isPresent()
                && Coverage.of(view.primary(), replica) == Coverage.LESS;
    }

    /**
     * Whether a replica is not to take over before such a former primary follows, and the two can be compared. One whose slots are not its
     * successor's never will, as it would delete its keys: then a replica that was in sync, or has all that is noted in its data, does not wait.
     */
    public static boolean waitsForFormer(ShardView view, NodeSight replica) {
        boolean synced = replica.view().filter(NodeView::synced).isPresent();
        return view.anyReplica(former -> isFormerWithMore(view, former)
                && (haveSameSlots(former, view.primary()) || !(synced || covers(replica, former))));
    }

    private static boolean haveSameSlots(NodeSight one, NodeSight other) {
        return one.view().map(NodeView::slots).equals(other.view().map(NodeView::slots));
    }

    private static boolean covers(NodeSight one, NodeSight other) {
        Optional<Lineage> noted = other.data().flatMap(DataReport::lineage);
        return noted.flatMap(Lineage::last).isPresent()
                && one.data()
                        .flatMap(DataReport::lineage)
                        .filter(newer -> newer.covers(noted.get()))
                        .isPresent();
    }

    /** A primary that has started feeds no replica: one of them holds what it may lack, and only people can say whose data counts. */
    static boolean copyWithheld(ShardView view) {
        return view.primary().isUpAs(NodeRole.PRIMARY)
                && holdsCopiesBack(view)
                && view.anyReplica(replica -> isUndecided(view.primary(), replica));
    }

    /** A primary that has started feeds no replica, since one of them cannot be compared with it yet. */
    static boolean copyPostponed(ShardView view) {
        return view.anyReplica(replica -> !replica.isUp() && mayOverwrite(view, replica));
    }

    /** Whether a primary that has started holds back copies from a replica that has, or may have, what it lacks. */
    public static boolean mayOverwrite(ShardView shard, NodeSight replica) {
        NodeSight primary = shard.primary();
        if (shard.shard().slots().isEmpty()
                || !primary.isUpAs(NodeRole.PRIMARY)
                || primary.view().filter(NodeView::syncHeld).isEmpty()) {
            return false;
        }
        return (replica.isUp() && replica.view().isPresent())
                ? Coverage.of(primary, replica) != Coverage.ALL
                : primary.view().filter(NodeView::isUnproven).isPresent();
    }

    /** Whether nobody can tell which of the two has the data that counts. */
    static boolean isUndecided(NodeSight primary, NodeSight replica) {
        return replica.isUpAs(NodeRole.REPLICA) && Coverage.of(primary, replica).isUndecided();
    }

    /** A replica has received nothing for a while, although its primary is up. */
    static boolean replicaCutOff(ShardView view) {
        return view.primary().isUp() && view.anyReplica(NodeSight::isCutOff);
    }

    /** A replica that was never linked is about to copy the primary, whose data set may be empty by right. */
    private static boolean holdsLostData(NodeSight replica, NodeView primary) {
        return replica.isUpAs(NodeRole.REPLICA)
                && primary.keys() == 0
                && replica.view()
                        .filter(v -> v.keys() > 0 && v.synced())
                        .filter(v -> !v.replicationId().equals(primary.replicationId()))
                        .isPresent();
    }

    /** Neither the leader nor anybody who could be asked reaches the primary, and its agent is lost. */
    static boolean primaryUnreachable(ShardView view) {
        return isCutOff(view) && !view.anyReplica(replica -> maySeePrimary(view, replica));
    }

    /** The leader does not reach the primary, and a replica's agent does. One that nobody guards goes on accepting writes. */
    static boolean primaryPartitioned(ShardView view) {
        return isCutOff(view) && view.primary().isGuarded() && replicaSeesPrimary(view);
    }

    /** The agent of a replica has reached the primary. */
    public static boolean replicaSeesPrimary(ShardView view) {
        return view.anyReplica(
                replica -> replica.agentAlive() && replica.seesPrimary().orElse(false));
    }

    /** Its agent is lost, and the leader does not reach it. */
    static boolean isCutOff(ShardView view) {
        return view.primary().agentLost()
                && view.primary().reachable().filter(reached -> !reached).isPresent();
    }

    /** Who was not asked yet may see it, unless its link is down. A link that is up proves little: it dies slowly. */
    private static boolean maySeePrimary(ShardView view, NodeSight replica) {
        return replica.agentAlive()
                && replica.seesPrimary()
                        .orElseGet(() -> replica.follows(view.primary().id()));
    }

    /** It has come back before anybody could see it gone, and refuses its clients for as long as its data set takes. */
    static boolean loading(ShardView view) {
        return view.primary().isIn(ProcessState.LOADING)
                && !view.primary().runId().isEmpty()
                && view.anyReplica(replica -> replica.isUpAs(NodeRole.REPLICA)
                        && replica.view()
                                .filter(v -> v.synced() && v.keys() > 0)
                                .isPresent());
    }

    /** It lives and answers, and clients get nothing done. */
    static boolean refusesWrites(ShardView view) {
        return view.primary().isUpAs(NodeRole.PRIMARY)
                && view.primary().obstacle().isPresent();
    }

    static boolean agentLost(ShardView view) {
        return view.anyNode(NodeSight::agentLost) && !primaryUnreachable(view) && !primaryPartitioned(view);
    }

    static boolean splitClaim(ShardView view) {
        return view.shard().state() == ShardState.ACTIVE && view.anyReplica(replica -> claims(view, replica));
    }

    /** A replica of the map says that it is a primary and owns slots of the shard. */
    public static boolean claims(ShardView view, NodeSight replica) {
        return replica.isUpAs(NodeRole.PRIMARY)
                && replica.view()
                        .filter(v -> v.slots().intersects(view.shard().slots()))
                        .isPresent();
    }

    /**
     * Whether a node holds far more keys than its shard's primary, and its data does not say that the primary's is newer: what it holds more would
     * then be copies of slots that were on their way to it.
     */
    public static boolean holdsFarMore(ShardView view, NodeSight node) {
        long keys = node.view().map(NodeView::keys).orElse(0L);
        long served = view.primary().view().map(NodeView::keys).orElse(0L);
        return keys / FAR_MORE_KEYS > served && !covers(view.primary(), node);
    }

    /** It was the primary, and can follow the present one only by deleting keys which that one may lack: only people can say that it may. */
    public static boolean clingsToKeys(ShardView view, NodeSight node) {
        return node.isUpAs(NodeRole.PRIMARY)
                && view.primary().isUpAs(NodeRole.PRIMARY)
                && (claims(view, node)
                        ? outranksWithOtherData(view.primary(), node)
                        : node.view().filter(v -> v.slots().isEmpty()).isPresent()
                                && (holdsFarMore(view, node) || mayLack(view.primary(), node)));
    }

    private static boolean mayLack(NodeSight primary, NodeSight node) {
        return primary.view().filter(NodeView::isUnproven).isPresent()
                && (Coverage.of(primary, node).isUndecided() || Coverage.of(primary, node) == Coverage.LESS);
    }

    /** Were the two introduced, gossip would demote the primary; and nobody can tell whose data counts. */
    private static boolean outranksWithOtherData(NodeSight primary, NodeSight former) {
        NodeView serving = primary.view().orElseThrow();
        return serving.isUnproven()
                && former.view().orElseThrow().configEpoch() >= serving.configEpoch()
                && haveSameSlots(former, primary)
                && Coverage.of(primary, former).isUndecided();
    }

    static boolean wrongPrimary(ShardView view) {
        return view.anyReplica(replica -> isWrong(view, replica));
    }

    /** Whether a replica that is up follows another node than the slot map says, or none. */
    static boolean isWrong(ShardView view, NodeSight replica) {
        return replica.isUp()
                && replica.view()
                        .filter(v ->
                                !v.primary().equals(Optional.of(view.primary().id())))
                        .isPresent();
    }

    static boolean replicaDown(ShardView view) {
        return view.anyReplica(Evidence::isDown);
    }

    static boolean isDown(NodeSight replica) {
        return replica.isSupplanted()
                || replica.isIn(ProcessState.GONE, ProcessState.SILENT, ProcessState.BUSY, ProcessState.HUNG);
    }

    /** Replicas that nobody has heard of yet, as after the start of a leader, do not count as down. */
    static boolean withoutReplica(ShardView view) {
        return !view.anyReplica(r -> r.isUp() || r.isUnheard());
    }

    /** Replicas are up beside their primary, and none of them could be promoted yet. */
    static boolean awaitsFirstCopy(ShardView view) {
        return view.primary().isUp()
                && view.anyReplica(NodeSight::isUp)
                && !view.anyReplica(
                        r -> r.isUp() && r.view().filter(NodeView::synced).isPresent());
    }
}
