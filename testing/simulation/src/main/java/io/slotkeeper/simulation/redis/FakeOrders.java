package io.slotkeeper.simulation.redis;

import io.slotkeeper.core.driver.cluster.Takeover;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.machine.VirtualTime;
import java.util.List;
import java.util.Optional;

/** Applies agent commands to a simulated node that is responding. */
public final class FakeOrders {
    private FakeOrders() {}

    public static Result carryOut(Order order, FakeNode node, FakeRedisCluster redis, VirtualTime time) {
        return switch (order.type()) {
            case CONFIGURE -> configure(node);
            case SURVEY ->
                node.known.stream().allMatch(((Order.Survey) order).members()::contains) ? Result.DONE : Result.FAILED;
            case RELEASE -> release((Order.Release) order, node);
            case MEET ->
                done(() -> ((Order.Meet) order).peers().forEach(peer -> redis.commands()
                        .meet(node, peer.id())));
            case ASSIGN_SLOTS -> assign((SlotOrder.AssignSlots) order, node, redis);
            case YIELD -> giveUp(node, redis);
            case FOLLOW -> follow((Order.Follow) order, node, redis);
            case PROMOTE -> promote((Order.Promote) order, node, redis);
            case PAUSE_WRITES -> pause((Order.PauseWrites) order, node, time);
            case RESUME_WRITES -> resume((Order.ResumeWrites) order, node);
            case FENCE -> done(() -> node.fenced = true);
            case UNFENCE -> done(() -> node.fenced = false);
            case TAKE_SLOTS -> take((SlotOrder.TakeSlots) order, node, redis);
            case DISOWN_SLOTS -> done(() -> node.own(node.slots.minus(((SlotOrder.DisownSlots) order).slots())));
            case BUMP_EPOCH ->
                redis.commands().bumpEpochQuietly(node) > ((Order.BumpEpoch) order).above()
                        ? Result.DONE
                        : Result.FAILED;
            case REQUIRE_REPLICAS -> done(() -> node.required = ((Order.RequireReplicas) order).replicas());
            case ALLOW_SYNC ->
                done(() -> {
                    node.syncHeld = false;
                    redis.replicate();
                });
            case DECLARE, DISCLOSE, CHECK_USER -> Result.DONE;

            case SET_SLOTS -> setSlots((SlotOrder.SetSlots) order, node, redis);
            case MOVE_KEYS, SCAN_SLOTS, PURGE_SLOTS, RESTORE_KEYS -> Result.DONE;
            case MIGRATE_SLOTS -> {
                SlotOrder.MigrateSlots move = (SlotOrder.MigrateSlots) order;
                FakeNode target = redis.node(move.target().id());
                if (target.refuses(move.slots(), time.nanos())) {
                    yield Result.FAILED;
                }
                redis.commands().bumpEpoch(target);
                yield redis.commands().giveSlots(node, target, move.slots()) ? Result.DONE : Result.FAILED;
            }
            case SETTLE_SLOTS -> done(() -> settle((SlotOrder.SettleSlots) order, node, time));
            case COUNT_KEYS -> Result.DONE;
            case CLOSE_SLOTS -> close((SlotOrder.CloseSlots) order, node, redis);
            case FORGET -> done(() -> forget((Order.Forget) order, node, redis));
            case RETIRE -> retire(node);
            case DISCLAIM ->
                ((Order.Disclaim) order).members().stream().anyMatch(node.known::contains)
                        ? done(() -> node.own(SlotSet.empty()))
                        : Result.FAILED;
            case REPORT, LOOK, KILL_NODE, DISMISS, DRILL, COPY_SLOTS, SWITCH_SLOTS, STOP_SCRIPT ->
                throw new IllegalArgumentException(order + " is executed by the agent, not on the node");
        };
    }

    /** The target sets one of the slots to IMPORTING, after which it refuses a server-side migration of any of them. */
    private static void settle(SlotOrder.SettleSlots order, FakeNode node, VirtualTime time) {
        if (node.id.equals(order.target()) && !node.slots.containsAll(order.slots())) {
            node.refuse(order.slots(), time.nanos());
        }
    }

    private static void forget(Order.Forget order, FakeNode node, FakeRedisCluster redis) {
        node.known.stream()
                .filter(other -> !order.members().contains(other))
                .toList()
                .forEach(other -> redis.commands().forget(node, other));
    }

    private static Result take(SlotOrder.TakeSlots order, FakeNode node, FakeRedisCluster redis) {
        if (node.role != NodeRole.PRIMARY) {
            return Result.FAILED;
        }
        redis.commands().takeSlots(node, order.slots());
        return Result.DONE;
    }

    private static Result retire(FakeNode node) {
        if (node.role == NodeRole.PRIMARY && (!node.slots.isEmpty() || node.keys > 0)) {
            return Result.FAILED;
        }
        node.leave();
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

    private static Result release(Order.Release order, FakeNode node) {
        node.configured = false;
        node.fenced = false;
        node.syncHeld = false;
        node.config = order.former();
        return Result.DONE;
    }

    private static Result assign(SlotOrder.AssignSlots order, FakeNode node, FakeRedisCluster redis) {
        if (node.role != NodeRole.PRIMARY || (node.keys > 0 && node.slots.isEmpty())) {
            return Result.FAILED;
        }
        node.own(node.slots.union(order.slots()));
        if (node.configEpoch == 0) {
            node.configEpoch = order.configEpoch();
            node.currentEpoch = Math.max(node.currentEpoch, node.configEpoch);
        }
        redis.gossipSoon();
        return Result.DONE;
    }

    private static Result setSlots(SlotOrder.SetSlots order, FakeNode node, FakeRedisCluster redis) {
        if (node.role == NodeRole.REPLICA) {
            boolean heard = order.marks().stream().allMatch(mark -> believes(node, mark, redis));
            return heard ? Result.DONE : Result.FAILED;
        }
        order.marks().forEach(mark -> mark(node, mark, redis));
        return Result.DONE;
    }

    private static void mark(FakeNode primary, SlotMark mark, FakeRedisCluster redis) {
        if (mark.kind() == SlotMark.Kind.IMPORTING) {
            redis.commands().bumpEpoch(primary);
        }
        if (mark.kind() == SlotMark.Kind.NODE) {
            boolean own = mark.node().equals(primary.id);
            primary.own(own ? primary.slots.union(mark.slots()) : primary.slots.minus(mark.slots()));
            redis.gossipSoon();
        }
    }

    /**
     * Returns whether a replica has learned the new owner of the slots, that is, whether or not they belong to its
     * primary.
     */
    private static boolean believes(FakeNode replica, SlotMark mark, FakeRedisCluster redis) {
        if (mark.kind() != SlotMark.Kind.NODE || mark.node().equals(replica.id)) {
            return true;
        }
        boolean own = replica.primary.equals(Optional.of(mark.node()));
        SlotSet believed = redis.slotsOfPrimary(replica);
        return own ? believed.containsAll(mark.slots()) : !believed.intersects(mark.slots());
    }

    private static Result giveUp(FakeNode node, FakeRedisCluster redis) {
        if (redis.isFollowed(node)) {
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
            redis.note(node, "FLUSHALL".length());
        }
    }

    private static Result follow(Order.Follow order, FakeNode node, FakeRedisCluster redis) {
        boolean follows = node.passesForPrimary
                ? redis.commands().followAgain(node, order.primary())
                : redis.commands().follow(node, order.primary());
        return follows ? Result.DONE : Result.FAILED;
    }

    private static Result promote(Order.Promote order, FakeNode node, FakeRedisCluster redis) {
        if (node.role == NodeRole.PRIMARY) {
            return order.slots().isEmpty() || node.slots.intersects(order.slots()) ? Result.DONE : Result.FAILED;
        }
        redis.replicate();
        if (!hasReceived(node, order) || node.listedPrimary().isEmpty()) {
            return Result.FAILED;
        }
        SlotSet brought = redis.slotsOfPrimary(node);
        Takeover takeover = new Takeover(
                order,
                Optional.of(brought),
                node.upperPrimary.isPresent() ? order.slots() : SlotSet.empty(),
                List.copyOf(node.heardSlots.values()));
        if (!takeover.foreign().isEmpty() || takeover.isInVain()) {
            return Result.FAILED;
        }
        if (node.upperPrimary.isPresent()) {
            node.primarySlots = takeover.added();
        } else if (!order.slots().isEmpty() && !brought.intersects(order.slots())) {
            node.primarySlots = brought.union(takeover.added());
        }
        node.elected = true;
        redis.commands().takeOver(node, order.formers());
        order.marks().forEach(mark -> mark(node, mark, redis));
        return order.slots().isEmpty() || node.slots.intersects(order.slots()) ? Result.DONE : Result.FAILED;
    }

    public static Result pause(Order.PauseWrites order, FakeNode node, VirtualTime time) {
        if (node.role != NodeRole.PRIMARY) {
            return Result.FAILED;
        }
        // Redis never shortens a pause.
        node.pausedUntilNanos = Math.max(
                node.pausedUntilNanos, time.nanos() + (order.millis() + Order.PauseWrites.OUTLASTS_MILLIS) * 1_000_000);
        return Result.DONE;
    }

    private static Result close(SlotOrder.CloseSlots order, FakeNode node, FakeRedisCluster redis) {
        boolean stranded = node.openSlots.stream()
                .filter(open -> order.slots().intersects(open.slots()))
                .anyMatch(open -> open.direction() == OpenSlotGroup.Direction.IMPORTING && node.strandedKeys > 0);
        if (stranded) {
            return Result.FAILED;
        }
        for (FakeNode told : redis.nodes()) {
            if (told == node || (told.follows(node) && told.link.up)) {
                told.openSlots = told.openSlots.stream()
                        .filter(open -> !order.slots().intersects(open.slots()))
                        .toList();
            }
        }
        return Result.DONE;
    }

    /**
     * Returns whether an agent would wait before it executes the command, either for its node's demotion or for the
     * replication stream.
     */
    public static boolean mustWait(Order order, FakeNode node) {
        if (order instanceof Order.ResumeWrites resume) {
            return resume.onceReplica() && node.up && node.role == NodeRole.PRIMARY;
        }
        return order instanceof Order.Promote promote
                && node.up
                && node.role == NodeRole.REPLICA
                && !hasReceived(node, promote);
    }

    /**
     * Returns whether the replica has reached the required offset. An offset counts only while the link is up, because
     * an offset from an earlier link may belong to a different replication history.
     */
    private static boolean hasReceived(FakeNode node, Order.Promote order) {
        return order.minOffset() <= 0
                || (node.link.up && node.replicationId.equals(order.history()) && node.offset >= order.minOffset());
    }

    private static Result resume(Order.ResumeWrites order, FakeNode node) {
        if (order.onceReplica() && node.role != NodeRole.REPLICA) {
            return Result.FAILED;
        }
        node.pausedUntilNanos = Long.MIN_VALUE;
        return Result.DONE;
    }
}
