package io.slotkeeper.core.repair;

import io.slotkeeper.core.analysis.Coverage;
import io.slotkeeper.core.analysis.Evidence;
import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.context.OpenSlots;
import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.FenceValue;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** When the rows of {@link RepairRule} apply, and the orders that take more than a line. Pure. */
final class Repairs {
    private static final long FAR_MORE_KEYS = 2;

    private Repairs() {}

    /** With a longer lag a primary that is cut off goes on for longer, and with none for ever. */
    static boolean needsOtherReplicas(RepairCase c) {
        if (decidedReplicas(c).isEmpty() || c.reported().redundancy().required() == FenceValue.CUT_OVER) {
            return false;
        }
        int required = requiredReplicas(c);
        return c.reported().redundancy().required() != required
                || (required > 0 && c.reported().config().maxLagSeconds() != 1);
    }

    private static OptionalLong decidedReplicas(RepairCase c) {
        return c.context()
                .state()
                .maintenance()
                .requiredReplicas(c.shard().shard().id());
    }

    /** A replica needs none: when it is promoted, its writes must not wait for others to follow it. */
    static int requiredReplicas(RepairCase c) {
        return c.isPrimaryOfMap() ? (int) decidedReplicas(c).orElse(0) : 0;
    }

    static Order meetAll(RepairCase c) {
        return new Order.Meet(c.nodesToMeet().map(Endpoint::of).toList());
    }

    /** One that is down must not stand in for one that the node lacks. Those whose address another server has got are not counted anyway. */
    static long knownAndUp(RepairCase c) {
        List<NodeId> lost = c.reported().looseEnds().lostPeers();
        return c.reported().knownNodes()
                - c.nodesOfMap()
                        .filter(node -> lost.contains(node.id()))
                        .map(c.context()::sight)
                        .filter(node -> !node.isUp() && !node.usurped() && !node.isSupplanted())
                        .count();
    }

    static Order meetPrimary(RepairCase c) {
        return new Order.Meet(List.of(Endpoint.of(c.shard().primary().node())));
    }

    /** Numbers do not tell whom it lacks: it may know as many as it is to meet, and a former primary among them. */
    static boolean mayNotKnowPrimary(RepairCase c) {
        return c.reportsRole(NodeRole.REPLICA)
                && mayNotHear(c)
                && followsWrongly(c)
                && c.servingPrimary().isPresent();
    }

    static boolean hasLostPeers(RepairCase c) {
        return !c.isForming()
                && !c.reported().looseEnds().lostPeers().isEmpty()
                && c.lostPeers().findAny().isPresent();
    }

    static Order meetLostPeers(RepairCase c) {
        return new Order.Meet(c.lostPeers().map(Endpoint::of).toList());
    }

    /** The map comes first: a node that is to join is in it before any node is told to meet it. */
    static boolean knowsStrangers(RepairCase c) {
        return !c.isForming() && (c.reported().knownNodes() > c.expectedNodes() || hasLostStrangers(c));
    }

    /** Nodes whose address another server has got do not count among those that it knows, and yet would be believed if they came back. */
    private static boolean hasLostStrangers(RepairCase c) {
        List<NodeId> lost = c.reported().looseEnds().lostPeers();
        return !lost.isEmpty() && !lost.stream().allMatch(c::isMember);
    }

    /**
     * A replica of the map that takes itself for the primary, and that Redis cannot bring back by itself. Gossip demotes
     * within milliseconds whoever claims slots with a lower config epoch than their owner; with the same or a higher one it
     * would demote the owner instead, so this comes before any introduction; one that another node has too becomes a higher one
     * as soon as the two meet. A primary without slots but with keys is
     * refused by {@code CLUSTER REPLICATE}. Whoever holds far more keys than the primary keeps them: that is for people. Nor does
     * anybody give up what a primary may lack that has just started from its disk.
     */
    static boolean clings(RepairCase c) {
        return !c.isPrimaryOfMap()
                && !c.isForming()
                && c.reportsRole(NodeRole.PRIMARY)
                && c.servingPrimary()
                        .filter(serving -> !mayHaveLost(c, serving))
                        .filter(serving -> !Evidence.holdsFarMore(c.shard(), c.sight()))
                        .filter(serving -> c.reported().slots().isEmpty()
                                ? c.reported().keys() > 0
                                : c.reported().configEpoch() >= serving.configEpoch()
                                        || c.sharesEpoch()
                                        || mayNotHear(c)
                                        || claimsForNothing(c, serving))
                        .isPresent();
    }

    /**
     * Whether gossip may yet make the primary of the map a replica of this node, which may have been promoted from its present history. No full
     * copy is needed then, so none is held back, and the primary would repeat whatever this node has done since.
     */
    static boolean mayFeedPrimary(RepairCase c) {
        Optional<NodeView> before = c.context().sessionOf(c.sight().node()).flatMap(AgentSession::former);
        return c.reported().keys() > 0
                && c.servingPrimary()
                        .filter(serving -> serving.configEpoch() <= c.reported().configEpoch())
                        .filter(serving -> before.map(NodeView::replicationId)
                                .map(serving.replicationId()::equals)
                                .orElse(true))
                        .isPresent();
    }

    /**
     * A primary that has started from its disk may lack what its predecessor holds, or nobody can tell. One that loses all of its slots to a node
     * without others follows that one and keeps its data until it copies it; if slots have moved meanwhile it would delete the keys.
     */
    private static boolean mayHaveLost(RepairCase c, NodeView serving) {
        return serving.isUnproven()
                && (serving.slots().equals(c.reported().slots())
                        || c.reported().slots().isEmpty())
                && Coverage.of(c.shard().primary(), c.sight()) != Coverage.ALL;
    }

    /**
     * Valkey takes the slots that it imports from a primary as soon as that one claims them no more, with whatever copies it has; their true owner
     * then deletes its keys.
     */
    static boolean isImportedFrom(RepairCase c) {
        return c.context().state().map().shards().stream()
                .map(shard -> c.context().sight(shard.primary()))
                .filter(primary -> !primary.isDead())
                .filter(primary -> c.context().news().has(primary.node(), Capability.VALKEY_CLUSTER))
                .flatMap(primary -> primary.view().stream())
                .flatMap(primary -> primary.looseEnds().openSlots().stream())
                .anyMatch(open -> open.direction() == OpenSlotGroup.Direction.IMPORTING
                        && open.peer().equals(c.sight().id()));
    }

    /** Whoever has the newer claim then goes on as the primary: only the one of the map may, unless it is to be replaced anyway. */
    static boolean holdsWhatSuccessorMayLack(RepairCase c) {
        return c.reported().fenced()
                && Evidence.claims(c.shard(), c.sight())
                && c.servingPrimary()
                        .filter(serving -> mayHaveLost(c, serving)
                                && Coverage.of(c.shard().primary(), c.sight()) != Coverage.AWAITED)
                        .filter(serving -> serving.configEpoch() > c.reported().configEpoch()
                                || Coverage.of(c.shard().primary(), c.sight()) == Coverage.LESS)
                        .filter(serving ->
                                Math.min(serving.knownNodes(), c.reported().knownNodes()) < c.expectedNodes())
                        .isPresent();
    }

    /** Whoever was promoted between may have forgotten it, and it them. Nobody introduces one that claims slots. */
    private static boolean mayNotHear(RepairCase c) {
        return c.reported().knownNodes() < c.expectedNodes();
    }

    /** Its slots are none of its shard's, so no gossip takes them away, and it holds no key. */
    private static boolean claimsForNothing(RepairCase c, NodeView serving) {
        return c.reported().keys() == 0
                && !serving.slots().intersects(c.reported().slots());
    }

    /**
     * A replica of the map that follows another node, or is a primary without slots. One that still claims slots is left to
     * Redis' own gossip, or gave them up before. Nobody is to follow a primary of the map that is a replica itself.
     */
    static boolean followsWrongly(RepairCase c) {
        if (c.isPrimaryOfMap() || c.shard().primary().isUpAs(NodeRole.REPLICA)) {
            return false;
        }
        return c.reportsRole(NodeRole.REPLICA)
                ? !c.reported().primary().equals(Optional.of(c.shard().primary().id()))
                : c.reported().slots().isEmpty();
    }

    /** Redis' own gossip takes its slots away; until then it must not accept writes. */
    static boolean claimsWrongly(RepairCase c) {
        boolean claims = !c.isForming()
                && !c.isPrimaryOfMap()
                && c.reportsRole(NodeRole.PRIMARY)
                && c.reported().slots().intersects(c.shard().shard().slots());
        return (claims || claimsWhatWasLost(c)) && !c.reported().fenced();
    }

    static boolean claimsWhatWasLost(RepairCase c) {
        return c.shard().shard().state() == ShardState.LOST
                && c.reportsRole(NodeRole.PRIMARY)
                && !c.reported().slots().isEmpty();
    }

    static SlotSet untaken(RepairCase c) {
        boolean mayTake = c.isPrimaryOfMap() && c.reportsRole(NodeRole.PRIMARY);
        Shard shard = c.shard().shard();
        SlotSet given = c.shard().untaken();
        return mayTake && !given.isEmpty()
                ? given.intersect(shard.slots())
                        .minus(c.reported().slots())
                        .minus(OpenSlots.underMigrationOf(c.context().state(), shard.id()))
                : SlotSet.empty();
    }

    /** Nodes may take somebody for the owner who says of himself that he is not; a node that is not of the map may be it. */
    static Order reclaim(RepairCase c) {
        return c.reported().knownNodes() > c.expectedNodes()
                ? new SlotOrder.AssignSlots(c.unowned(), 0)
                : new SlotOrder.TakeSlots(c.unowned());
    }

    static Order configure(RepairCase c) {
        Map<String, String> declared =
                c.context().state().maintenance().declared().values();
        Map<String, String> settings = new TreeMap<>(NodeConfig.ADVISED);
        settings.keySet().removeIf(name -> declared.containsKey(Declared.SETTING + name));
        settings.putAll(NodeConfig.REQUIRED);
        return new Order.Configure(settings);
    }

    static boolean holdsSyncInVain(RepairCase c) {
        return c.isPrimaryOfMap()
                && c.reportsRole(NodeRole.PRIMARY)
                && c.reported().syncHeld()
                && (hasNothingToLose(c)
                        || (c.isProcessKnown()
                                && c.isDataKnown()
                                && c.shard().replicas().stream().noneMatch(replica -> mayLoseByCopy(c, replica))));
    }

    /** A shard that has just been formed, or whose slots went to others. */
    private static boolean hasNothingToLose(RepairCase c) {
        return c.isForming() || c.shard().shard().slots().isEmpty();
    }

    /**
     * A full copy could replace data by nothing, or by next to nothing: what was written to a primary in the few seconds
     * since it came back without its data. What a silent agent said last proves nothing, and neither does an agent that a
     * new leader has yet to hear.
     */
    private static boolean mayLoseByCopy(RepairCase c, NodeSight replica) {
        NodeView primary = c.reported();
        if (replica.isUp() && replica.view().isPresent()) {
            return Coverage.of(c.sight(), replica) != Coverage.ALL || c.awaitsDataReportOf(replica);
        }
        if (primary.isUnproven() && c.mayComeUp(replica)) {
            return true;
        }
        if (primary.keys() == 0) {
            return true;
        }
        return replica.view()
                .map(v ->
                        !v.replicationId().equals(primary.replicationId()) && v.keys() / FAR_MORE_KEYS > primary.keys())
                .orElse(replica.isUnheard());
    }

    static boolean isFencedInVain(RepairCase c) {
        return c.reported().fenced()
                && !claimsWhatWasLost(c)
                && !c.isGivingSlotsAway()
                && !(c.isPrimaryOfMap() && (c.reported().isUnproven() || Evidence.restartedEmpty(c.shard())))
                && c.reportsRole(c.isPrimaryOfMap() ? NodeRole.PRIMARY : NodeRole.REPLICA);
    }
}
