package io.slotkeeper.core.repair;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.loop.Effect.ReportEvent.Level;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.PermittedCommand;
import io.slotkeeper.core.protocol.PermittedCommands;
import io.slotkeeper.core.protocol.ReplicationPosition;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.safety.Facts;
import io.slotkeeper.core.safety.Permit;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Removes leftover keys that a primary has loaded from a file which is older than the migration of their slots.
 *
 * <p>Redis sets such slots to IMPORTING, so they look like a manual migration. They are leftovers if an operation has migrated them,
 * and neither the owner nor the primary's previous process had them open. {@link OrphanSlotRepair} handles the other cases.
 *
 * <p>The keys are deleted at once if the owner cannot have lost them:
 *
 * <ul>
 *   <li>It has not restarted since that operation began, and was the primary before the holder's start.
 *   <li>Or the operation has not ended. It has saved the keys on the owner, and has yet to save the holder.
 * </ul>
 *
 * <p>Otherwise they may be the last copy. The owner first gets those that it lacks, and keeps its own version of all others.
 */
final class LeftoverKeyRepair {
    private static final int MAX_SLOTS_PER_COMMAND = 512;
    private static final long SLICE_MILLIS = 250;
    private static final SlotRepair REPAIR = SlotRepair.PURGE_LEFTOVER_KEYS;

    private final LoopContext context;
    private final RepairDispatcher dispatcher;
    private final Leases leases;
    /** The last observed primary of each shard. */
    private final Map<String, Primary> primaries = new HashMap<>();
    /**
     * The slots to purge. Each entry leads from the shard that holds leftover keys to the shard that owns the slots.
     */
    private final List<SlotMove> leftovers = new ArrayList<>();

    /** The slots among them whose owner may have lost keys. */
    private SlotSet toRestore = SlotSet.empty();

    /** The slots whose missing keys were restored, until they are purged. */
    private SlotSet restoredSlots = SlotSet.empty();

    private boolean commandPending;
    private long dueNanos;

    /**
     * One server process as the primary of a shard at one epoch.
     *
     * @param firstOperation the first operation after the last restart; the shard may have lost keys that earlier
     *     operations brought
     */
    private record Primary(
            ReportedNodeState nodeState, long epoch, long sinceNanos, long seenNanos, long firstOperation) {}

    LeftoverKeyRepair(LoopContext context, Leases leases, RepairDispatcher dispatcher) {
        this.context = context;
        this.dispatcher = dispatcher;
        this.leases = leases;
    }

    void tick(Collection<Shard> shards) {
        for (Shard shard : shards) {
            ObservedNode primary = context.view(shard).primary();
            if (primary.isUpAs(NodeRole.PRIMARY)) {
                observe(shard, primary.reportedState().orElseThrow());
            }
        }
        if (!commandPending) {
            retain(move -> shard(move.from()).isEmpty() ? SlotSet.empty() : ownedBy(move.to()));
            leftovers.stream().filter(this::isDue).findFirst().ifPresent(this::repair);
        }
    }

    private void observe(Shard shard, ReportedNodeState nodeState) {
        long now = context.now().nanos();
        boolean firstSight = !primaries.containsKey(shard.id());
        Primary before =
                primaries.computeIfAbsent(shard.id(), first -> new Primary(nodeState, shard.epoch(), now, now, 0));
        boolean sameProcess = before.nodeState.runId().equals(nodeState.runId());
        boolean restarted = !sameProcess && before.nodeState.id().equals(nodeState.id());
        boolean unchanged = sameProcess && before.epoch == shard.epoch();
        long firstOperation = restarted ? context.state().operations().nextId() : before.firstOperation;
        primaries.put(
                shard.id(),
                new Primary(nodeState, shard.epoch(), unchanged ? before.sinceNanos : now, now, firstOperation));
        if (!unchanged) {
            leftovers.stream()
                    .filter(move -> move.to().equals(shard.id()))
                    .forEach(move -> toRestore = toRestore.union(move.slots()));
        }
        SlotSet open = nodeState.anomalies().open();
        if (restarted) {
            SlotSet claimed = nodeState.slots().minus(shard.slots());
            SlotSet held = before.nodeState.anomalies().open().union(before.nodeState.slots());
            find(shard, OptionalLong.of(before.seenNanos), open.minus(held), claimed.minus(held));
        } else if (firstSight && nodeState.isUnverified()) {
            find(shard, OptionalLong.empty(), open, SlotSet.empty());
        }
    }

    /**
     * @param runningNanos when the holder's previous process was last seen
     * @param claimed slots that the holder claims because it had forgotten their owner
     */
    private void find(Shard holder, OptionalLong runningNanos, SlotSet open, SlotSet claimed) {
        SlotSet unexplained = open.union(claimed)
                .intersect(migratedSlots(holder, operation -> true))
                .minus(context.movingSlots())
                .minus(context.manualMigrationsTo(holder.id()));
        if (unexplained.isEmpty()) {
            return;
        }
        for (Shard owner : context.state().map().shards()) {
            Primary primary = primaries.get(owner.id());
            boolean keptRunning =
                    primary != null && runningNanos.stream().anyMatch(nanos -> primary.sinceNanos - nanos <= 0);
            SlotSet safe = keptRunning
                    ? migratedSlots(holder, operation -> operation.id() >= primary.firstOperation)
                    : SlotSet.empty();
            SlotSet slots = unexplained.intersect(ownedBy(owner.id())).intersect(open.union(safe));
            if (!slots.isEmpty() && !owner.equals(holder)) {
                leftovers.add(new SlotMove(slots, holder.id(), owner.id()));
                toRestore = toRestore.minus(slots).union(slots.minus(safe));
            }
        }
        dueNanos = context.now().nanosAfter(REPAIR.delayMillis());
        context.leftoverKeys(leftovers);
    }

    private SlotSet migratedSlots(Shard holder, Predicate<Operation> operations) {
        return context.state().operations().all().stream()
                .filter(operations)
                .flatMap(operation -> operation.plan().moves().stream())
                .filter(move -> move.from().equals(holder.id()) || move.to().equals(holder.id()))
                .map(SlotMove::slots)
                .reduce(SlotSet.empty(), SlotSet::union);
    }

    /** Returns the slots of a shard, except those that its primary has open or does not claim. */
    private SlotSet ownedBy(String owner) {
        SlotSet slots = shard(owner).map(Shard::slots).orElse(SlotSet.empty());
        Primary primary = primaries.get(owner);
        return primary == null
                ? slots
                : slots.intersect(primary.nodeState.slots())
                        .minus(primary.nodeState.anomalies().open());
    }

    /** Restricts each entry to the slots that the function returns for it. */
    private void retain(Function<SlotMove, SlotSet> which) {
        List<SlotMove> before = List.copyOf(leftovers);
        leftovers.clear();
        for (SlotMove move : before) {
            SlotSet slots = move.slots().intersect(which.apply(move));
            if (!slots.isEmpty()) {
                leftovers.add(new SlotMove(slots, move.from(), move.to()));
            }
        }
        if (!commandPending) {
            context.leftoverKeys(leftovers);
        }
    }

    private boolean isDue(SlotMove move) {
        return context.now().nanos() - dueNanos >= 0 && isReady(move.from()) && isReady(move.to());
    }

    private boolean isReady(String id) {
        Shard shard = shard(id).orElseThrow();
        ObservedNode primary = context.observed(shard.primary());
        return shard.state() == ShardState.ACTIVE
                && primary.isUpAs(NodeRole.PRIMARY)
                && !primary.reportedState().orElseThrow().isUnverified()
                && leases.maySendCommand(shard.primary())
                && !dispatcher.isPaused(REPAIR, id);
    }

    private void repair(SlotMove move) {
        Shard holder = shard(move.from()).orElseThrow();
        Shard owner = shard(move.to()).orElseThrow();
        SlotSet chunk = SlotSet.ofSlots(move.slots().stream().limit(MAX_SLOTS_PER_COMMAND));
        // An owner without keys may have lost its disk.
        SlotSet saved = primaries.get(owner.id()).nodeState.keys() > 0
                ? migratedSlots(holder, operation -> operation.isLive() && operation.state() != OperationState.QUEUED)
                : SlotSet.empty();
        SlotSet unsafe = chunk.intersect(toRestore).minus(saved);
        if (unsafe.isEmpty()) {
            purge(holder, new SlotMove(chunk, move.from(), move.to()));
        } else {
            restore(holder, owner, unsafe);
        }
    }

    private void restore(Shard holder, Shard owner, SlotSet slots) {
        Primary receiver = primaries.get(owner.id());
        AgentCommand command = new SlotCommand.RestoreKeys(
                slots, Endpoint.of(owner.primary()), SLICE_MILLIS, Optional.of(ReplicationPosition.NOWHERE));
        send(RepairIntent.onPrimary(holder, command), () -> {
            if (primaries.get(owner.id()).sinceNanos == receiver.sinceNanos) {
                toRestore = toRestore.minus(slots);
                restoredSlots = restoredSlots.union(slots);
            }
        });
    }

    private void purge(Shard holder, SlotMove move) {
        SlotSet chunk = move.slots();
        Optional<Permit<Facts.Purge>> permit =
                context.view(holder).evidence().purge(chunk).permit();
        if (permit.isEmpty()) {
            return;
        }
        PermittedCommand command = PermittedCommands.purge(
                permit.get(), chunk, shard(move.to()).orElseThrow().primary().id(), SLICE_MILLIS);
        send(RepairIntent.onPrimary(holder, command), () -> onPurged(holder, move));
    }

    private void send(RepairIntent intent, Runnable onComplete) {
        commandPending = true;
        dispatcher.send(REPAIR, intent, outcome -> {
            commandPending = false;
            if (!outcome.done()) {
                dueNanos = context.now().nanosAfter(REPAIR.timeoutMillis());
            } else if (MoveStats.of(outcome.stats()).remaining() == 0) {
                onComplete.run();
            }
        });
    }

    private void onPurged(Shard holder, SlotMove done) {
        retain(move -> move.from().equals(done.from()) ? move.slots().minus(done.slots()) : move.slots());
        context.recordEvent(
                Level.INFO,
                holder.id(),
                "OUTDATED_COPIES_DELETED",
                holder.primary().label() + " loaded leftover keys from disk that belong to shard " + done.to()
                        + ". Deleted them in " + done.slots().size() + " slots, starting at slot "
                        + done.slots().first() + "."
                        + (done.slots().intersects(restoredSlots)
                                ? " That shard first received those that it lacked, which may include keys that clients had deleted."
                                : ""));
        restoredSlots = restoredSlots.minus(done.slots());
    }

    private Optional<Shard> shard(String id) {
        return context.state().map().shard(id);
    }
}
