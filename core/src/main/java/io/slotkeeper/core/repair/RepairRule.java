package io.slotkeeper.core.repair;

import io.slotkeeper.core.analysis.Coverage;
import io.slotkeeper.core.analysis.Evidence;
import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.context.OpenSlots;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The repair table, first row first. The nodes of a lost shard do not count among those of the map for the others:
 *
 * <pre>
 * FENCE         the primary of a lost shard claims slots, or              make it refuse writes
 *               a replica of the map claims slots of the shard, and is
 *               not fenced
 * CONFIGURE     settings are missing                                      CONFIG SET them
 * REQUIRE_REPLICAS  its writes need more or fewer replicas than decided    set how many
 * ASSIGN_SLOTS  forming, and the planned primary owns nothing             give it its slots
 * RECLAIM       the primary lost slots that nobody owns, for a while      give it its slots
 * YIELD         it claims slots, or holds keys without slots, although   give up slots and keys
 *               another serves, and gossip will not demote it; or its
 *               shard is lost
 * REUNITE       it may hold what its successor has lost, claims the      meet that one: whoever of them then follows the other,
 *               same slots, and refuses writes                           the data stays
 * BUMP_EPOCH    the config epoch of a primary of the map is not above     take a higher one
 *               that of a former primary, which would win: that
 *               primary; or others, if it is the highest it can know
 * MEET          it knows fewer nodes than the map names, and every         meet all of them, but
 *               primary that is still forming serves its slots           such a former primary
 * REINTRODUCE   it has no connection to nodes whose agents say that    meet those where they are now
 *               they are up, for a while
 * TAKE_SLOTS    the primary of the map lacks slots that were given to    take them
 *               its shard from a lost one
 * FORGET        it knows more nodes than the map names, or has no      forget the others
 *               connection to one that the map does not name, for a while
 * FOLLOW        a replica of the map follows another node, or none        follow the primary
 * MEET_PRIMARY  that has failed, and it knows fewer nodes than the map    meet the primary
 *               names
 * ALLOW_SYNC    the primary of the map holds copies back, without need    allow them
 * UNFENCE       it is fenced, and holds the role that the map gives it;   lift the fence
 *               no primary that lacks what a replica holds
 * OUTRANK       nobody has a higher config epoch than all claims of      take a higher one
 *               slots: a replica, or another primary if none can
 * </pre>
 */
enum RepairRule {
    FENCE(
            "SPLIT_CLAIM",
            "claims slots of another node",
            "it refuses writes now",
            RepairRule::claimsWrongly,
            c -> new Order.Fence()),
    CONFIGURE(
            "CONFIG_DRIFT",
            "had other settings than Slotkeeper needs",
            "they are set",
            c -> !c.reported().configured(),
            c -> new Order.Configure(NodeConfig.REQUIRED)),
    REQUIRE_REPLICAS(
            "WRITE_SAFETY",
            "needed another number of replicas for its writes than decided",
            "it is set",
            RepairRule::needsOtherReplicas,
            c -> new Order.RequireReplicas(requiredReplicas(c))),
    ASSIGN_SLOTS(
            "FORMATION_PLANNED",
            "had no slots",
            "it got them",
            c -> c.isForming()
                    && c.isPrimaryOfMap()
                    && !c.reported().slots().equals(c.shard().shard().slots()),
            c -> new SlotOrder.AssignSlots(c.shard().shard().slots(), c.formationEpoch())),
    RECLAIM(
            "FOREIGN_CHANGE",
            "had lost slots that nobody owns",
            "it owns them again",
            c -> !c.unowned().isEmpty(),
            RepairRule::reclaim),
    YIELD(
            "SPLIT_CLAIM",
            "took itself for a primary",
            "it gave up slots and keys",
            c -> clings(c) || claimsWhatWasLost(c),
            c -> new Order.Yield()),
    REUNITE(
            "NODE_MISSING",
            "did not know its successor, which may have lost data that it holds",
            "they were introduced to each other",
            RepairRule::holdsWhatSuccessorMayLack,
            RepairRule::meetPrimary),
    BUMP_EPOCH(
            "EPOCH_COLLISION",
            "had no newer claim than a former primary",
            "the claim is renewed",
            c -> c.epochToPass().isPresent(),
            c -> new Order.BumpEpoch(c.epochToPass().orElseThrow())),
    MEET(
            "NODE_MISSING",
            "did not know all nodes",
            "it was introduced to them",
            c -> c.reported().knownNodes() < c.expectedNodes()
                    && c.reported().knownNodes() < c.nodesToMeet().count()
                    && c.mayMeet()
                    // A replica that finds copies held back gets its own up to a second later.
                    && !(c.isForming() && holdsSyncInVain(c)),
            RepairRule::meetAll),
    REINTRODUCE(
            "ADDRESS_CHANGED",
            "had lost nodes that are up",
            "it was introduced to them where they are now",
            RepairRule::hasLostPeers,
            RepairRule::meetLostPeers),
    TAKE_SLOTS(
            "SHARD_LOST",
            "lacked the slots of a lost shard",
            "it took them",
            c -> !untaken(c).isEmpty(),
            c -> new SlotOrder.TakeSlots(untaken(c))),
    FORGET(
            "UNKNOWN_NODE",
            "knew nodes that do not belong to the cluster",
            "it forgot them",
            RepairRule::knowsStrangers,
            c -> new Order.Forget(c.members())),
    FOLLOW(
            "WRONG_PRIMARY",
            "did not follow the primary of its shard",
            "it follows it now",
            RepairRule::followsWrongly,
            c -> new Order.Follow(c.shard().primary().id())),
    MEET_PRIMARY(
            "NODE_MISSING",
            "did not know the primary of its shard",
            "it was introduced to it",
            RepairRule::mayNotKnowPrimary,
            RepairRule::meetPrimary),
    ALLOW_SYNC(
            "SYNC_HELD",
            "held back copies without need",
            "it feeds its replicas now",
            RepairRule::holdsSyncInVain,
            c -> new Order.AllowSync()),
    UNFENCE(
            "FENCED_IN_VAIN",
            "refused writes without need",
            "it accepts them now",
            RepairRule::isFencedInVain,
            c -> new Order.Unfence()),
    OUTRANK(
            "EPOCH_COLLISION",
            "had no higher config epoch than all claims of slots",
            "it took one",
            c -> c.claimToOutrank().isPresent(),
            c -> new Order.BumpEpoch(c.claimToOutrank().orElseThrow()));

    private static final RepairRule[] TABLE = values();
    private static final long FAR_MORE_KEYS = 2;

    private static final long PATIENCE_MILLIS = 2000;

    private final String code;
    private final String problem;
    private final String remedy;
    private final Predicate<RepairCase> applies;
    private final Function<RepairCase, Order> order;

    RepairRule(
            String code,
            String problem,
            String remedy,
            Predicate<RepairCase> applies,
            Function<RepairCase, Order> order) {
        this.code = code;
        this.problem = problem;
        this.remedy = remedy;
        this.applies = applies;
        this.order = order;
    }

    /**
     * The first row that applies.
     *
     * @param failed a row that has just failed: those below it get their turn before it is tried again
     */
    static Optional<RepairRule> first(RepairCase repairCase, Predicate<RepairRule> failed) {
        for (RepairRule rule : TABLE) {
            if (rule.applies.test(repairCase) && !failed.test(rule)) {
                return Optional.of(rule);
            }
        }
        return Optional.empty();
    }

    /** Whether an order that is still under way, or was lost, may not hold this one up: until it arrives, writes may be lost. */
    boolean isUrgent() {
        return this == FENCE || this == BUMP_EPOCH;
    }

    /** The row that is carried out before this one. A node that has fenced itself would serve again as soon as the others follow it. */
    Optional<RepairRule> prerequisite() {
        return this == REUNITE ? Optional.of(FENCE) : Optional.empty();
    }

    /** Whether it is part of how the cluster works, so that nobody needs to read of it. */
    boolean isRoutine() {
        return this == OUTRANK;
    }

    Order order(RepairCase repairCase) {
        return order.apply(repairCase);
    }

    /** The stable code that stands in the history. */
    String code() {
        return code;
    }

    /** What to tell of a node: what is wrong with it. */
    String problem() {
        return problem;
    }

    /** What to tell of a node afterwards: what was wrong, and what was done. */
    String done() {
        return problem + "; " + remedy;
    }

    /** What may pass by itself is not repaired before it has lasted for so long. */
    long patienceMillis() {
        return this == REINTRODUCE || this == FORGET || this == RECLAIM ? PATIENCE_MILLIS : 0;
    }

    private static boolean needsOtherReplicas(RepairCase c) {
        return decidedReplicas(c).isPresent() && c.reported().redundancy().required() != requiredReplicas(c);
    }

    private static OptionalLong decidedReplicas(RepairCase c) {
        return c.context()
                .state()
                .maintenance()
                .requiredReplicas(c.shard().shard().id());
    }

    /** A replica needs none: when it is promoted, its writes must not wait for others to follow it. */
    private static int requiredReplicas(RepairCase c) {
        return c.isPrimaryOfMap() ? (int) decidedReplicas(c).orElse(0) : 0;
    }

    private static Order meetAll(RepairCase c) {
        return new Order.Meet(c.nodesToMeet().map(Endpoint::of).toList());
    }

    private static Order meetPrimary(RepairCase c) {
        return new Order.Meet(List.of(Endpoint.of(c.shard().primary().node())));
    }

    /** Numbers do not tell whom it lacks: it may know as many as it is to meet, and a former primary among them. */
    private static boolean mayNotKnowPrimary(RepairCase c) {
        return c.reportsRole(NodeRole.REPLICA)
                && mayNotHear(c)
                && followsWrongly(c)
                && c.servingPrimary().isPresent();
    }

    private static boolean hasLostPeers(RepairCase c) {
        return !c.isForming()
                && !c.reported().looseEnds().lostPeers().isEmpty()
                && c.lostPeers().findAny().isPresent();
    }

    private static Order meetLostPeers(RepairCase c) {
        return new Order.Meet(c.lostPeers().map(Endpoint::of).toList());
    }

    /** The map comes first: a node that is to join is in it before any node is told to meet it. */
    private static boolean knowsStrangers(RepairCase c) {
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
    private static boolean clings(RepairCase c) {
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
     * A primary that has started from its disk may lack what its predecessor holds, or nobody can tell. One that loses all of its slots to a node
     * without others follows that one and keeps its data until it copies it; if slots have moved meanwhile it would delete the keys.
     */
    private static boolean mayHaveLost(RepairCase c, NodeView serving) {
        return serving.isUnproven()
                && (serving.slots().equals(c.reported().slots())
                        || c.reported().slots().isEmpty())
                && Coverage.of(c.shard().primary(), c.sight()) != Coverage.ALL;
    }

    /** Whoever has the newer claim then goes on as the primary: only the one of the map may, unless it is to be replaced anyway. */
    private static boolean holdsWhatSuccessorMayLack(RepairCase c) {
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
    private static boolean followsWrongly(RepairCase c) {
        if (c.isPrimaryOfMap() || c.shard().primary().isUpAs(NodeRole.REPLICA)) {
            return false;
        }
        return c.reportsRole(NodeRole.REPLICA)
                ? !c.reported().primary().equals(Optional.of(c.shard().primary().id()))
                : c.reported().slots().isEmpty();
    }

    /** Redis' own gossip takes its slots away; until then it must not accept writes. */
    private static boolean claimsWrongly(RepairCase c) {
        boolean claims = !c.isForming()
                && !c.isPrimaryOfMap()
                && c.reportsRole(NodeRole.PRIMARY)
                && c.reported().slots().intersects(c.shard().shard().slots());
        return (claims || claimsWhatWasLost(c)) && !c.reported().fenced();
    }

    private static boolean claimsWhatWasLost(RepairCase c) {
        return c.shard().shard().state() == ShardState.LOST
                && c.reportsRole(NodeRole.PRIMARY)
                && !c.reported().slots().isEmpty();
    }

    private static SlotSet untaken(RepairCase c) {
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
    private static Order reclaim(RepairCase c) {
        return c.reported().knownNodes() > c.expectedNodes()
                ? new SlotOrder.AssignSlots(c.unowned(), 0)
                : new SlotOrder.TakeSlots(c.unowned());
    }

    private static boolean holdsSyncInVain(RepairCase c) {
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
            return Coverage.of(c.sight(), replica) != Coverage.ALL;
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
                .orElse(!replica.agentAlive() && !replica.agentLost());
    }

    private static boolean isFencedInVain(RepairCase c) {
        return c.reported().fenced()
                && !claimsWhatWasLost(c)
                && !c.isGivingSlotsAway()
                && !(c.isPrimaryOfMap() && Evidence.restartedEmpty(c.shard()))
                && c.reportsRole(c.isPrimaryOfMap() ? NodeRole.PRIMARY : NodeRole.REPLICA);
    }
}
