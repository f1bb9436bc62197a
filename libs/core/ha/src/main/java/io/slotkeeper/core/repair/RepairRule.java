package io.slotkeeper.core.repair;

import io.slotkeeper.core.observation.Introductions;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.OutboundCommand;
import io.slotkeeper.core.protocol.PermittedCommands;
import io.slotkeeper.core.protocol.SlotCommand;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The repairs of a single node, in order of priority. "The primary" and "a replica" mean the roles in the slot map. For
 * nodes of other shards, the nodes of a lost shard do not count as part of the map.
 *
 * <p>A group without cluster mode needs only the rules in {@link #GROUP_TABLE}.
 *
 * <pre>
 * rule              condition                                             action
 * FENCE             a replica claims its shard's slots, or a node of a    make it reject writes
 *                   lost shard claims slots; it is not fenced yet
 * DISOWN            the node claims slots of a blacklisted primary, so    give up those slots
 *                   gossip cannot correct it
 * CONFIGURE         required settings are missing                         CONFIG SET
 * LIFT_BOOT_FENCE   a forming shard, which gets no lease, has a node      lift the fence
 *                   without slots that is fenced since its start
 * REQUIRE_REPLICAS  its writes need more or fewer replicas than decided   set min-replicas-to-write
 * ASSIGN_SLOTS      the primary of a forming shard lacks its slots, and   assign the slots
 *                   its boot fence is lifted
 * RECLAIM           the primary has lacked slots for a while that no      assign the slots
 *                   other node owns
 * RENOUNCE          as for YIELD, but the primary could become this       give up the slots only
 *                   node's replica by a partial resync, and would then
 *                   repeat the deletion of the keys
 * YIELD             the node acts as a primary with slots or keys while   give up slots and keys
 *                   another serves, and gossip will not demote it; or
 *                   its shard is lost. Waits while Valkey imports slots
 *                   from it, or while its withdrawn claim may still win
 * REUNITE           the node is fenced, claims the same slots as its      meet the successor; whichever
 *                   successor, and may hold data that the successor lost  is demoted keeps its data
 * BUMP_EPOCH        a primary's config epoch is not above that of a       raise the config epoch of that
 *                   former primary, or of a primary that has forgotten    primary, or of a helper if it
 *                   it                                                    knows no higher epoch
 * MEET              the node knows fewer nodes than the map has, and      meet all nodes, except such
 *                   all forming primaries own their slots                 a former primary; see
 *                                                                         {@link Introductions}
 * REINTRODUCE       for a while, the node has had no link to nodes that   meet them at their current
 *                   are up according to their agents                      addresses
 * TAKE_SLOTS        the primary lacks slots that were reassigned to its   take the slots
 *                   shard from a lost shard
 * FORGET            for a while, the node has known a node outside the    forget the extra nodes
 *                   map
 * FOLLOW            a replica replicates from another node, or from none  CLUSTER REPLICATE
 * REPLICATE         the same in a group; see {@link ReplicateCondition}   REPLICAOF
 * MEET_PRIMARY      FOLLOW has failed, and the node knows fewer nodes     meet the primary
 *                   than the map has
 * ALLOW_SYNC        the primary blocks full syncs, and no replica could   allow full syncs
 *                   lose data by one
 * UNFENCE           the node is fenced and has its role from the map;     lift the fence
 *                   not a primary whose data is unverified or that lacks
 *                   data which a replica holds
 * OUTRANK           no node has a higher config epoch than the highest    raise the epoch of a replica, or
 *                   slot claim                                            of another primary if none can
 * </pre>
 */
enum RepairRule {
    FENCE(
            "SPLIT_CLAIM",
            "acts as a primary for keys that belong to another node",
            "{node} acted as a primary for keys that belong to another node. It is now fenced and rejects writes.",
            RepairConditions::needsFence,
            c -> new AgentCommand.Fence()),
    DISOWN(
            "SPLIT_CLAIM",
            "claims slots of a primary that it has forgotten (CLUSTER FORGET)",
            "{node} claimed slots of a primary that it had forgotten (CLUSTER FORGET). It has given up those slots.",
            c -> !c.slotsOfForgottenOwners().isEmpty(),
            c -> new SlotCommand.DisownSlots(c.slotsOfForgottenOwners())),
    CONFIGURE(
            "CONFIG_DRIFT",
            "has settings that differ from those Slotkeeper requires",
            "{node} had settings that differed from those Slotkeeper requires. They were corrected with CONFIG SET.",
            c -> !c.reported().configured(),
            RepairConditions::configure),
    LIFT_BOOT_FENCE(
            "BOOT_FENCE_LIFTED",
            "is still fenced by its boot guard",
            "{node} was fenced by its boot guard. The fence is lifted.",
            RepairConditions::hasBootFence,
            RepairConditions::unfence),
    REQUIRE_REPLICAS(
            "WRITE_SAFETY",
            "has the wrong min-replicas-to-write or min-replicas-max-lag",
            "Updated min-replicas-to-write and min-replicas-max-lag on {node} to match the write safety policy.",
            RepairConditions::hasWrongMinReplicas,
            c -> new AgentCommand.RequireReplicas(RepairConditions.requiredReplicas(c))),
    ASSIGN_SLOTS(
            "FORMATION_PLANNED",
            "does not own the slots that are planned for it",
            "{node} was assigned the slots that are planned for it.",
            c -> c.isForming()
                    && c.isPrimaryOfMap()
                    && !RepairConditions.hasBootFence(c)
                    && !c.reported().slots().equals(c.shard().shard().slots()),
            c -> new SlotCommand.AssignSlots(c.shard().shard().slots(), c.formationEpoch())),
    RECLAIM(
            "FOREIGN_CHANGE",
            "has lost slots that no other node owns",
            "{node} had lost slots that no other node owned. It owns them again.",
            c -> !c.unownedSlots().isEmpty(),
            RepairConditions::reclaim),
    RENOUNCE(
            "SPLIT_CLAIM",
            "acts as a primary, contrary to the slot map",
            "{node} acted as a primary, contrary to the slot map. It has given up its slots and keeps its keys for now.",
            c -> RepairConditions.isStalePrimary(c)
                    && !c.reported().slots().isEmpty()
                    && RepairConditions.mayBecomeSourceOfPrimary(c),
            c -> new SlotCommand.DisownSlots(c.reported().slots())),
    YIELD(
            "SPLIT_CLAIM",
            "acts as a primary, contrary to the slot map",
            "{node} acted as a primary, contrary to the slot map. It has given up its slots and deleted its keys.",
            c -> RepairConditions.isStalePrimary(c) || RepairConditions.claimsSlotsOfLostShard(c),
            RepairConditions::yieldData),
    REUNITE(
            "NODE_MISSING",
            "is not connected to its successor, which may have lost data that it holds",
            "{node} may hold data that its successor has lost. The two nodes were reconnected with CLUSTER MEET.",
            RepairConditions::holdsWhatSuccessorMayLack,
            RepairConditions::meetPrimary),
    BUMP_EPOCH(
            "EPOCH_COLLISION",
            "needs a higher config epoch, because a competing claim could win slots from their owner",
            "{node} took a higher config epoch, because a competing claim could have won slots from their owner.",
            c -> c.epochToExceed().isPresent(),
            c -> new AgentCommand.BumpEpoch(c.epochToExceed().orElseThrow())),
    MEET(
            "NODE_MISSING",
            "does not know all nodes of the cluster",
            "{node} did not know all nodes of the cluster. It was introduced to them with CLUSTER MEET.",
            c -> c.reported().knownNodes() < c.expectedNodes()
                    && c.context().introductions().mayMeet()
                    && RepairConditions.knownAndUp(c)
                            < c.context().introductions().countFor(c.shard().shard())
                    // Allow full syncs first: a replica that finds them blocked starts its sync up to a second later.
                    && !(c.isForming() && RepairConditions.canAllowFullSync(c)),
            RepairConditions::meetAll),
    REINTRODUCE(
            "ADDRESS_CHANGED",
            "has no cluster bus link to some nodes that are up",
            "{node} had no cluster bus link to some nodes that are up. It was sent CLUSTER MEET with their current addresses.",
            RepairConditions::hasLostPeers,
            RepairConditions::meetLostPeers),
    TAKE_SLOTS(
            "SHARD_LOST",
            "does not own the slots that were reassigned to it from a lost shard",
            "{node} has taken over the slots that were reassigned to it from a lost shard.",
            c -> !RepairConditions.untakenSlots(c).isEmpty(),
            c -> new SlotCommand.TakeSlots(RepairConditions.untakenSlots(c))),
    FORGET(
            "UNKNOWN_NODE",
            "knows nodes that do not belong to the cluster",
            "{node} knew nodes that do not belong to the cluster. They were removed with CLUSTER FORGET.",
            RepairConditions::knowsNonMembers,
            c -> new AgentCommand.Forget(c.members())),
    FOLLOW(
            "WRONG_PRIMARY",
            "does not replicate from the primary of its shard",
            "{node} was not replicating from the primary of its shard. That was corrected with CLUSTER REPLICATE.",
            c -> RepairConditions.hasWrongPrimary(c) && c.attach().isPermitted(),
            c -> PermittedCommands.follow(
                    c.attach().permit().orElseThrow(), c.shard().primary().id())),
    REPLICATE(
            "REPLICA_ATTACHED",
            "does not replicate from the primary of its group",
            "{node} now replicates from the primary of its group.",
            ReplicateCondition::applies,
            ReplicateCondition::command),
    MEET_PRIMARY(
            "NODE_MISSING",
            "does not know the primary of its shard",
            "{node} did not know the primary of its shard. It was introduced to the primary with CLUSTER MEET.",
            RepairConditions::mayNotKnowPrimary,
            RepairConditions::meetPrimary),
    ALLOW_SYNC(
            "SYNC_HELD",
            "blocks full syncs to its replicas, although its data is verified",
            "Data on {node} is verified; full syncs to its replicas are enabled.",
            RepairConditions::canAllowFullSync,
            c -> PermittedCommands.allowSync(
                    c.shard().evidence().fullSync().permit().orElseThrow())),
    UNFENCE(
            "FENCED_IN_VAIN",
            "rejects writes, although it no longer needs to be fenced",
            "{node} no longer needs to be fenced. Writes have resumed.",
            RepairConditions::canUnfence,
            RepairConditions::unfence),
    OUTRANK(
            "EPOCH_COLLISION",
            "needs a higher config epoch than all slot claims",
            "{node} took a higher config epoch than all slot claims.",
            c -> c.claimToOutrank().isPresent(),
            c -> new AgentCommand.BumpEpoch(c.claimToOutrank().orElseThrow()));

    private static final RepairRule[] CLUSTER_TABLE =
            Arrays.stream(values()).filter(rule -> rule != REPLICATE).toArray(RepairRule[]::new);
    private static final RepairRule[] GROUP_TABLE = {FENCE, CONFIGURE, REQUIRE_REPLICAS, REPLICATE, ALLOW_SYNC, UNFENCE
    };
    private static final long DELAY_MILLIS = 2000;
    /**
     * How long a withdrawn claim can still win if the primary cannot raise its epoch. No gossip message is in flight
     * for longer.
     */
    private static final long CLAIM_LINGERS_MILLIS = 5000;

    private final String code;
    private final String problem;

    /** The history text of a success, in which {@code {node}} stands for the node's name. */
    private final String successTemplate;

    private final Predicate<RepairCase> applies;
    private final Function<RepairCase, OutboundCommand> command;

    RepairRule(
            String code,
            String problem,
            String successTemplate,
            Predicate<RepairCase> applies,
            Function<RepairCase, OutboundCommand> command) {
        this.code = code;
        this.problem = problem;
        this.successTemplate = successTemplate;
        this.applies = applies;
        this.command = command;
    }

    /**
     * Returns the first rule that applies and is not skipped.
     *
     * @param skipped selects the rules to skip, such as a rule that has just failed, so that the rules below it get a
     *     turn
     */
    static Optional<RepairRule> first(RepairCase repairCase, Predicate<RepairRule> skipped) {
        for (RepairRule rule : repairCase.shard().shard().isStandalone() ? GROUP_TABLE : CLUSTER_TABLE) {
            if (rule.applies.test(repairCase) && !skipped.test(rule)) {
                return Optional.of(rule);
            }
        }
        return Optional.empty();
    }

    /**
     * Returns whether the rule is sent even while another command is pending or lost. Writes may be lost until it
     * arrives.
     */
    boolean isUrgent() {
        return this == FENCE || this == DISOWN || this == BUMP_EPOCH;
    }

    /**
     * Returns whether the rule has to wait although it applies. The rules below it wait too, because one of them would
     * introduce the node to nodes that it could win slots from.
     */
    boolean isDeferred(RepairCase repairCase) {
        return (this == RENOUNCE || this == YIELD) && RepairConditions.isImportedFrom(repairCase);
    }

    /**
     * Returns the rule that has to run before this one. A node that has only fenced itself would accept writes again as
     * soon as the other nodes replicate from it.
     */
    Optional<RepairRule> prerequisite() {
        return this == REUNITE ? Optional.of(FENCE) : Optional.empty();
    }

    /** Returns whether the repair is part of normal operation, and is therefore left out of the history. */
    boolean isRoutine() {
        return this == OUTRANK;
    }

    /**
     * Returns whether a success goes into the history. The agent reports the end of a fence itself, because only the
     * agent knows how long the fence lasted.
     */
    boolean isRecordedOnSuccess() {
        return this != UNFENCE;
    }

    RepairIntent intent(RepairCase node) {
        return new RepairIntent(node.shard().shard(), node.observed().node(), command.apply(node));
    }

    /** Returns whether the rule runs during a maintenance pause, because it keeps writes safe or possible. */
    boolean runsInPause() {
        return switch (this) {
            case REQUIRE_REPLICAS, BUMP_EPOCH, OUTRANK, FENCE, ALLOW_SYNC, UNFENCE -> true;
            default -> false;
        };
    }

    /** Returns the stable reason code for the history. */
    String code() {
        return code;
    }

    /** Returns what is wrong, as a predicate in the present tense that follows the node's name. */
    String problem() {
        return problem;
    }

    /** Returns the history text of a successful repair on the given node. */
    String successText(String node) {
        return successTemplate.replace("{node}", node);
    }

    /** Returns how long the condition has to last before it is repaired. Some conditions resolve themselves. */
    long delayMillis(RepairCase repairCase) {
        if (this == YIELD
                && RepairConditions.isStalePrimary(repairCase)
                && RepairConditions.mayBecomeSourceOfPrimary(repairCase)) {
            return CLAIM_LINGERS_MILLIS;
        }
        return this == REINTRODUCE || this == FORGET || this == RECLAIM ? DELAY_MILLIS : 0;
    }
}
