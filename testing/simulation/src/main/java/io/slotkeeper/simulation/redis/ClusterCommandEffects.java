package io.slotkeeper.simulation.redis;

import io.slotkeeper.core.driver.cluster.Takeover;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.machine.VirtualTime;
import java.util.List;
import java.util.Optional;

/** What the commands of an agent do to a simulated cluster node that is responding. */
public final class ClusterCommandEffects {
    private ClusterCommandEffects() {}

    public static Result apply(AgentCommand command, FakeNode node, FakeRedisCluster redis, VirtualTime time) {
        return switch (command.type()) {
            case CONFIGURE -> configure(node);
            case SURVEY ->
                node.known.stream().allMatch(((AgentCommand.CheckMembers) command).members()::contains)
                        ? Result.DONE
                        : Result.FAILED;
            case RELEASE -> release((AgentCommand.Release) command, node);
            case MEET ->
                done(() -> ((AgentCommand.Meet) command)
                        .peers()
                        .forEach(peer -> redis.commands().meet(node, peer.id())));
            case ASSIGN_SLOTS -> assign((SlotCommand.AssignSlots) command, node, redis);
            case YIELD -> yieldSlots(node, redis);
            case FOLLOW -> follow((AgentCommand.Follow) command, node, redis);
            case REPLICATE -> Result.FAILED; // a cluster node refuses REPLICAOF
            case PROMOTE -> promote((AgentCommand.Promote) command, node, redis);

            case DISCONNECT_CLIENTS -> node.isPrimary() && !node.slots.isEmpty() ? Result.FAILED : Result.DONE;
            case FENCE -> done(() -> node.fenced = true);
            case UNFENCE -> done(() -> node.fenced = false);
            case TAKE_SLOTS -> take((SlotCommand.TakeSlots) command, node, redis);
            case DISOWN_SLOTS -> done(() -> node.own(node.slots.minus(((SlotCommand.DisownSlots) command).slots())));
            case BUMP_EPOCH ->
                redis.commands().bumpEpochQuietly(node) > ((AgentCommand.BumpEpoch) command).above()
                        ? Result.DONE
                        : Result.FAILED;
            case REQUIRE_REPLICAS -> done(() -> node.required = ((AgentCommand.RequireReplicas) command).replicas());
            case ALLOW_SYNC ->
                done(() -> {
                    node.setSyncGuard(SyncGuard.OPEN);
                    redis.replicate();
                });
            case DECLARE, DISCLOSE, CHECK_USER -> Result.DONE;

            case SET_SLOTS -> setSlots((SlotCommand.SetSlots) command, node, redis);
            case MOVE_KEYS, SCAN_SLOTS, MEASURE_SLOTS, PURGE_SLOTS, RESTORE_KEYS, SAVE_DATA -> Result.DONE;
            case COUNT_KEYS -> Result.DONE;
            case CLOSE_SLOTS -> close((SlotCommand.CloseSlots) command, node, redis);
            case FORGET -> done(() -> forget((AgentCommand.Forget) command, node, redis));
            case RETIRE -> retire(node);
            case DISCLAIM ->
                ((AgentCommand.DropSlotClaims) command).members().stream().anyMatch(node.known::contains)
                        ? done(() -> node.own(SlotSet.empty()))
                        : Result.FAILED;
            case REPORT,
                    LOOK,
                    PAUSE_WRITES,
                    RESUME_WRITES,
                    KILL_NODE,
                    DISMISS,
                    DRILL,
                    COPY_SLOTS,
                    SWITCH_SLOTS,
                    STOP_SCRIPT,
                    BAR_REPLICAS,
                    LIFT_BAR,
                    SETTLE_LOST_WRITES,
                    ACCESS_LOST_WRITES,
                    DELAY_SYNCS,
                    INHERIT,
                    HOLD_TIMER,
                    EXPIRE_TIMER,
                    RESUME_PRIMARY ->
                throw new IllegalArgumentException(command + " is executed by the agent, not on the node");
        };
    }

    private static void forget(AgentCommand.Forget command, FakeNode node, FakeRedisCluster redis) {
        node.known.stream()
                .filter(other -> !command.members().contains(other))
                .toList()
                .forEach(other -> redis.commands().forget(node, other));
    }

    private static Result take(SlotCommand.TakeSlots command, FakeNode node, FakeRedisCluster redis) {
        if (node.role != NodeRole.PRIMARY) {
            return Result.FAILED;
        }
        redis.commands().takeSlots(node, command.slots());
        return Result.DONE;
    }

    private static Result retire(FakeNode node) {
        if (node.role == NodeRole.PRIMARY && (!node.slots.isEmpty() || node.keys > 0)) {
            return Result.FAILED;
        }
        node.resetSoft();
        return Result.DONE;
    }

    private static Result done(Runnable action) {
        action.run();
        return Result.DONE;
    }

    public static Result configure(FakeNode node) {
        node.configured = true;
        node.config = new NodeConfig(true, false, false, 15_000, true, 0, node.required, 1);
        return Result.DONE;
    }

    private static Result release(AgentCommand.Release command, FakeNode node) {
        node.configured = false;
        node.fenced = false;
        node.setSyncGuard(SyncGuard.OPEN);
        node.config = command.originalConfig();
        return Result.DONE;
    }

    private static Result assign(SlotCommand.AssignSlots command, FakeNode node, FakeRedisCluster redis) {
        if (node.role != NodeRole.PRIMARY || (node.keys > 0 && node.slots.isEmpty())) {
            return Result.FAILED;
        }
        node.own(node.slots.union(command.slots()));
        if (node.configEpoch == 0) {
            node.configEpoch = command.configEpoch();
            node.currentEpoch = Math.max(node.currentEpoch, node.configEpoch);
        }
        redis.gossipSoon();
        return Result.DONE;
    }

    private static Result setSlots(SlotCommand.SetSlots command, FakeNode node, FakeRedisCluster redis) {
        if (node.role == NodeRole.REPLICA) {
            boolean upToDate =
                    command.slotStates().stream().allMatch(stateChange -> knowsNewOwner(node, stateChange, redis));
            return upToDate ? Result.DONE : Result.FAILED;
        }
        command.slotStates().forEach(stateChange -> mark(node, stateChange, redis));
        return Result.DONE;
    }

    private static void mark(FakeNode primary, SlotStateChange stateChange, FakeRedisCluster redis) {
        if (stateChange.kind() == SlotStateChange.Kind.IMPORTING) {
            redis.commands().bumpEpoch(primary);
        }
        if (stateChange.kind() == SlotStateChange.Kind.NODE) {
            boolean own = stateChange.node().equals(primary.id);
            primary.own(own ? primary.slots.union(stateChange.slots()) : primary.slots.minus(stateChange.slots()));
            redis.gossipSoon();
        }
    }

    /**
     * Returns whether a replica has learned the new owner of the slots, that is, whether or not they belong to its
     * primary.
     */
    private static boolean knowsNewOwner(FakeNode replica, SlotStateChange stateChange, FakeRedisCluster redis) {
        if (stateChange.kind() != SlotStateChange.Kind.NODE
                || stateChange.node().equals(replica.id)) {
            return true;
        }
        boolean own = replica.primary.equals(Optional.of(stateChange.node()));
        SlotSet believed = redis.slotsOfPrimary(replica);
        return own ? believed.containsAll(stateChange.slots()) : !believed.intersects(stateChange.slots());
    }

    private static Result yieldSlots(FakeNode node, FakeRedisCluster redis) {
        if (redis.hasOnlineReplica(node)) {
            return Result.FAILED;
        }
        if (node.role == NodeRole.PRIMARY) {
            node.own(SlotSet.empty());
            deleteKeys(node, redis);
        }
        return Result.DONE;
    }

    /**
     * Deletes all keys. {@code FLUSHALL} is a write in the replication stream, so a replica repeats it after a partial
     * resync.
     */
    private static void deleteKeys(FakeNode node, FakeRedisCluster redis) {
        if (node.keys > 0) {
            node.keys = 0;
            node.data = null;
            redis.replicateAgentWrite(node, "FLUSHALL".length());
        }
    }

    private static Result follow(AgentCommand.Follow command, FakeNode node, FakeRedisCluster redis) {
        boolean follows = node.listedAsPrimary
                ? redis.commands().followAgain(node, command.primary())
                : redis.commands().follow(node, command.primary());
        return follows ? Result.DONE : Result.FAILED;
    }

    private static Result promote(AgentCommand.Promote command, FakeNode node, FakeRedisCluster redis) {
        if (node.role == NodeRole.PRIMARY) {
            return command.slots().isEmpty() || node.slots.intersects(command.slots()) ? Result.DONE : Result.FAILED;
        }
        if (node.listedPrimary().isEmpty()) {
            return Result.FAILED;
        }
        SlotSet inherited = redis.slotsOfPrimary(node);
        Takeover takeover = new Takeover(
                command,
                Optional.of(inherited),
                node.primaryOfPrimary.isPresent() ? command.slots() : SlotSet.empty(),
                List.copyOf(node.seenSlots.values()));
        if (!takeover.foreignSlots().isEmpty() || takeover.obstacle().isPresent()) {
            return Result.FAILED;
        }
        if (node.primaryOfPrimary.isPresent()) {
            node.primarySlots = takeover.slotsToAdd();
        } else if (!command.slots().isEmpty() && !inherited.intersects(command.slots())) {
            node.primarySlots = inherited.union(takeover.slotsToAdd());
        }
        node.elected = true;
        redis.commands().takeOver(node, command.formerPrimaries());
        command.slotStates().forEach(stateChange -> mark(node, stateChange, redis));
        return command.slots().isEmpty() || node.slots.intersects(command.slots()) ? Result.DONE : Result.FAILED;
    }

    private static Result close(SlotCommand.CloseSlots command, FakeNode node, FakeRedisCluster redis) {
        boolean stranded = node.openSlots.stream()
                .filter(open -> command.slots().intersects(open.slots()))
                .anyMatch(open -> open.direction() == OpenSlotGroup.Direction.IMPORTING && node.strandedKeys > 0);
        if (stranded) {
            return Result.FAILED;
        }
        for (FakeNode affected : redis.nodes()) {
            if (affected == node || (affected.follows(node) && affected.link.up)) {
                affected.openSlots = affected.openSlots.stream()
                        .filter(open -> !command.slots().intersects(open.slots()))
                        .toList();
            }
        }
        return Result.DONE;
    }
}
