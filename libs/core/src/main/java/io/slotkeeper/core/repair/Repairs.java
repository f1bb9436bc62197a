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

/**
 * The conditions of the {@link RepairRule}s, and the commands that take more than one line to build. All methods are
 * pure.
 */
final class Repairs {
    private static final long FAR_MORE_KEYS = 2;

    private Repairs() {}

    /**
     * Returns whether {@code min-replicas-to-write} or {@code min-replicas-max-lag} differs from the decided value. A
     * lag limit above 1 lets a partitioned primary accept writes for longer, and 0 lets it do so forever.
     */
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

    /**
     * Returns the node's {@code min-replicas-to-write}. It is 0 on a replica, so that after a promotion its writes do
     * not wait for other replicas to connect.
     */
    static int requiredReplicas(RepairCase c) {
        return c.isPrimaryOfMap() ? (int) decidedReplicas(c).orElse(0) : 0;
    }

    static Order meetAll(RepairCase c) {
        return new Order.Meet(c.nodesToMeet().map(Endpoint::of).toList());
    }

    /**
     * Counts the nodes that this node knows, without those that are down: a node that is down must not hide a missing
     * node. The reported count already excludes nodes whose address another server has taken.
     */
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

    /**
     * Returns whether a replica may not know its primary. Counts alone cannot tell: it may know as many nodes as it
     * should meet, but with a former primary among them.
     */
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

    /**
     * Returns whether the node knows nodes outside the slot map. A joining node is never mistaken for one, because it
     * enters the map before any node meets it.
     */
    static boolean knowsStrangers(RepairCase c) {
        return !c.isForming() && (c.reported().knownNodes() > c.expectedNodes() || hasLostStrangers(c));
    }

    /**
     * Returns whether the node has a disconnected peer outside the slot map. A peer whose address another server has
     * taken is missing from the node count, but its claims would be accepted if it came back.
     */
    private static boolean hasLostStrangers(RepairCase c) {
        List<NodeId> lost = c.reported().looseEnds().lostPeers();
        return !lost.isEmpty() && !lost.stream().allMatch(c::isMember);
    }

    /**
     * Returns whether a replica in the slot map acts as a primary, and Redis cannot demote it by itself.
     *
     * <p>Gossip demotes a claimant within milliseconds if its config epoch is below the owner's. With an equal or
     * higher epoch, gossip would demote the owner instead, so this repair precedes any {@code CLUSTER MEET}. An epoch
     * that another node shares can rise as soon as the two nodes meet. A primary with keys but no slots is refused by
     * {@code CLUSTER REPLICATE}.
     *
     * <p>A node that holds far more keys than the primary keeps them, and the operator decides. A node also keeps data
     * that a primary may lack after a restart from disk.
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
     * Returns whether gossip may still make the slot map's primary a replica of this node, which may have been promoted
     * from the primary's current replication history. A partial resync would then succeed despite the block on full
     * syncs, and the primary would repeat everything that this node has done since.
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
     * Returns whether the primary has restarted from disk and lacks data that this predecessor holds, or that cannot be
     * ruled out.
     *
     * <p>A node that loses all its slots to a node with no other slots becomes its replica, and keeps its data until
     * the full sync. If slots have been migrated meanwhile, it deletes its keys instead.
     */
    private static boolean mayHaveLost(RepairCase c, NodeView serving) {
        return serving.isUnproven()
                && (serving.slots().equals(c.reported().slots())
                        || c.reported().slots().isEmpty())
                && Coverage.of(c.shard().primary(), c.sight()) != Coverage.ALL;
    }

    /**
     * Returns whether a Valkey primary is importing slots from this node. Valkey would take those slots, with whatever
     * keys it has copied, as soon as this node stops claiming them. Their real owner would then delete its keys.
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

    /**
     * Returns whether a fenced former primary should meet its successor, which may lack some of its data. The node with
     * the higher config epoch then stays primary. That must be the slot map's primary, unless it is about to be
     * replaced anyway.
     */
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

    /**
     * Returns whether the node may miss gossip because it does not know all nodes. A node that was promoted in between
     * may have forgotten it, and vice versa. No repair introduces a node that wrongly claims slots.
     */
    private static boolean mayNotHear(RepairCase c) {
        return c.reported().knownNodes() < c.expectedNodes();
    }

    /**
     * Returns whether the node has no keys and claims only slots outside its shard, which gossip will not take away.
     */
    private static boolean claimsForNothing(RepairCase c, NodeView serving) {
        return c.reported().keys() == 0
                && !serving.slots().intersects(c.reported().slots());
    }

    /**
     * Returns whether a replica in the slot map replicates from another node, or is a primary without slots. A node
     * that still claims slots is left to gossip or to the rules above. No node is pointed at a slot map primary that is
     * itself a replica.
     */
    static boolean followsWrongly(RepairCase c) {
        if (c.isPrimaryOfMap() || c.shard().primary().isUpAs(NodeRole.REPLICA)) {
            return false;
        }
        return c.reportsRole(NodeRole.REPLICA)
                ? !c.reported().primary().equals(Optional.of(c.shard().primary().id()))
                : c.reported().slots().isEmpty();
    }

    /**
     * Returns whether the node claims slots that are not its own and is not fenced. Gossip will take the slots away,
     * but until then the node must not accept writes.
     */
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

    /**
     * Builds the command that gives unowned slots back to the primary. Other nodes may still attribute them to a node
     * that no longer claims them, so the primary takes them with a higher epoch. If it knows a node outside the slot
     * map, which may be the real owner, the slots are only assigned.
     */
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

    /** Returns whether the shard has no data to protect: it is forming, or its slots went to other shards. */
    private static boolean hasNothingToLose(RepairCase c) {
        return c.isForming() || c.shard().shard().slots().isEmpty();
    }

    /**
     * Returns whether a full sync could overwrite the replica's data with an empty or nearly empty data set, such as
     * the few seconds of writes since the primary came back without its data. The last report of a silent agent proves
     * nothing, and neither does the lack of a report under a new leader.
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
