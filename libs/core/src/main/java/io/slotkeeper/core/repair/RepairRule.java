package io.slotkeeper.core.repair;

import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotOrder;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The repair table, first row first. The nodes of a lost shard do not count among those of the map for the others:
 *
 * <pre>
 * FENCE         the primary of a lost shard claims slots, or              make it refuse writes
 *               a replica of the map claims slots of the shard, and is
 *               not fenced
 * DISOWN        it claims slots of a primary that the nodes keep          give those slots up
 *               forgetting, so that gossip does not take them
 * CONFIGURE     settings are missing                                      CONFIG SET them
 * LIFT_BOOT_FENCE  forming, and it has been fenced since its start and    lift the fence
 *               owns no slots yet: a forming shard gets no lease
 * REQUIRE_REPLICAS  its writes need more or fewer replicas than decided    set how many
 * ASSIGN_SLOTS  forming, and the planned primary owns nothing             give it its slots
 * RECLAIM       the primary lost slots that nobody owns, for a while      give it its slots
 * RENOUNCE      as YIELD, but the primary could go on from its offset     give up the slots only
 *               as its replica, and would delete its keys with it
 * YIELD         it claims slots, or holds keys without slots, although   give up slots and keys
 *               another serves, and gossip will not demote it; or its
 *               shard is lost; not while Valkey imports slots from it,
 *               nor while a claim that it has renounced may still win
 * REUNITE       it may hold what its successor has lost, claims the      meet that one: whoever of them then follows the other,
 *               same slots, and refuses writes                           the data stays
 * BUMP_EPOCH    the config epoch of a primary of the map is not above     take a higher one
 *               that of a former primary, or of one that has forgotten
 *               it: that primary; or others, if it is the highest it
 *               can know
 * MEET          it knows fewer nodes than the map names, and every         meet all of them, but
 *               primary that is still forming owns its slots             such a former primary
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
 *               no primary whose data is unverified, or that lacks
 *               what a replica holds
 * OUTRANK       nobody has a higher config epoch than all claims of      take a higher one
 *               slots: a replica, or another primary if none can
 * </pre>
 */
enum RepairRule {
    FENCE(
            "SPLIT_CLAIM",
            "claims slots of another node",
            "it refuses writes now",
            Repairs::claimsWrongly,
            c -> new Order.Fence()),
    DISOWN(
            "SPLIT_CLAIM",
            "claimed slots of a primary that it had forgotten",
            "it gave them up",
            c -> !c.slotsOfForgotten().isEmpty(),
            c -> new SlotOrder.DisownSlots(c.slotsOfForgotten())),
    CONFIGURE(
            "CONFIG_DRIFT",
            "had other settings than Slotkeeper needs",
            "they are set",
            c -> !c.reported().configured(),
            Repairs::configure),
    LIFT_BOOT_FENCE(
            "BOOT_FENCE_LIFTED",
            "started fenced",
            "the fence is lifted",
            c -> c.isForming() && c.reported().fenced() && c.reported().slots().isEmpty(),
            c -> new Order.Unfence()),
    REQUIRE_REPLICAS(
            "WRITE_SAFETY",
            "needed other replicas for its writes than decided, by number or lag",
            "it is set",
            Repairs::needsOtherReplicas,
            c -> new Order.RequireReplicas(Repairs.requiredReplicas(c))),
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
            Repairs::reclaim),
    RENOUNCE(
            "SPLIT_CLAIM",
            "took itself for a primary",
            "it gave up its slots",
            c -> Repairs.clings(c) && !c.reported().slots().isEmpty() && Repairs.mayFeedPrimary(c),
            c -> new SlotOrder.DisownSlots(c.reported().slots())),
    YIELD(
            "SPLIT_CLAIM",
            "took itself for a primary",
            "it gave up slots and keys",
            c -> Repairs.clings(c) || Repairs.claimsWhatWasLost(c),
            c -> new Order.Yield()),
    REUNITE(
            "NODE_MISSING",
            "did not know its successor, which may have lost data that it holds",
            "they were introduced to each other",
            Repairs::holdsWhatSuccessorMayLack,
            Repairs::meetPrimary),
    BUMP_EPOCH(
            "EPOCH_COLLISION",
            "had no newer claim than a node that could take its slots",
            "the claim is renewed",
            c -> c.epochToPass().isPresent(),
            c -> new Order.BumpEpoch(c.epochToPass().orElseThrow())),
    MEET(
            "NODE_MISSING",
            "did not know all nodes",
            "it was introduced to them",
            c -> c.reported().knownNodes() < c.expectedNodes()
                    && Repairs.knownAndUp(c) < c.nodesToMeet().count()
                    && c.mayMeet()
                    // A replica that finds copies held back gets its own up to a second later.
                    && !(c.isForming() && Repairs.holdsSyncInVain(c)),
            Repairs::meetAll),
    REINTRODUCE(
            "ADDRESS_CHANGED",
            "had lost nodes that are up",
            "it was introduced to them where they are now",
            Repairs::hasLostPeers,
            Repairs::meetLostPeers),
    TAKE_SLOTS(
            "SHARD_LOST",
            "lacked the slots of a lost shard",
            "it took them",
            c -> !Repairs.untaken(c).isEmpty(),
            c -> new SlotOrder.TakeSlots(Repairs.untaken(c))),
    FORGET(
            "UNKNOWN_NODE",
            "knew nodes that do not belong to the cluster",
            "it forgot them",
            Repairs::knowsStrangers,
            c -> new Order.Forget(c.members())),
    FOLLOW(
            "WRONG_PRIMARY",
            "did not follow the primary of its shard",
            "it follows it now",
            Repairs::followsWrongly,
            c -> new Order.Follow(c.shard().primary().id())),
    MEET_PRIMARY(
            "NODE_MISSING",
            "did not know the primary of its shard",
            "it was introduced to it",
            Repairs::mayNotKnowPrimary,
            Repairs::meetPrimary),
    ALLOW_SYNC(
            "SYNC_HELD",
            "held back copies without need",
            "it feeds its replicas now",
            Repairs::holdsSyncInVain,
            c -> new Order.AllowSync()),
    UNFENCE(
            "FENCED_IN_VAIN",
            "refused writes without need",
            "it accepts them now",
            Repairs::isFencedInVain,
            c -> new Order.Unfence()),
    OUTRANK(
            "EPOCH_COLLISION",
            "had no higher config epoch than all claims of slots",
            "it took one",
            c -> c.claimToOutrank().isPresent(),
            c -> new Order.BumpEpoch(c.claimToOutrank().orElseThrow()));

    private static final RepairRule[] TABLE = values();
    private static final long DELAY_MILLIS = 2000;
    /** For a primary that cannot take a higher epoch: no message with the claim is on its way for so long. */
    private static final long CLAIM_LINGERS_MILLIS = 5000;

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
        return this == FENCE || this == DISOWN || this == BUMP_EPOCH;
    }

    /** Whether it applies, and yet has to wait. So do the rows below it: one of them would introduce the node to those that it could win against. */
    boolean isPutOff(RepairCase repairCase) {
        return (this == RENOUNCE || this == YIELD) && Repairs.isImportedFrom(repairCase);
    }

    /** The row that is carried out before this one. A node that has fenced itself would serve again as soon as the others follow it. */
    Optional<RepairRule> prerequisite() {
        return this == REUNITE ? Optional.of(FENCE) : Optional.empty();
    }

    /** Whether it is part of how the cluster works, so that nobody needs to read of it. */
    boolean isRoutine() {
        return this == OUTRANK;
    }

    /** Whether its success goes into the history. Only the agent knows how long a fence lasted, so it reports the end of one itself. */
    boolean isNotedWhenDone() {
        return this != UNFENCE;
    }

    RepairIntent intent(RepairCase node) {
        return new RepairIntent(node.shard().shard(), node.sight().node(), order.apply(node));
    }

    /** Whether it continues during a maintenance pause, because it keeps writes safe or possible. */
    boolean runsInPause() {
        return switch (this) {
            case REQUIRE_REPLICAS, BUMP_EPOCH, OUTRANK, FENCE, ALLOW_SYNC, UNFENCE -> true;
            default -> false;
        };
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
    long delayMillis(RepairCase repairCase) {
        if (this == YIELD && Repairs.clings(repairCase) && Repairs.mayFeedPrimary(repairCase)) {
            return CLAIM_LINGERS_MILLIS;
        }
        return this == REINTRODUCE || this == FORGET || this == RECLAIM ? DELAY_MILLIS : 0;
    }
}
