package io.slotkeeper.core.repair;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.loop.Effect.ReportEvent.Level;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.PermittedCommand;
import io.slotkeeper.core.protocol.PermittedCommands;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.safety.Facts;
import io.slotkeeper.core.safety.Permit;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Deletes leftover keys that a primary has loaded from an RDB which is older than the migration of their slots.
 *
 * <p>Redis sets such slots to IMPORTING, so they look like a manual migration. Completing that migration would bring
 * back keys that clients have deleted on the owner.
 *
 * <p>If the owner has restarted too, these keys may be the last copy. So they are deleted only if all of the following
 * holds, and {@link OrphanSlotRepair} handles the other cases:
 *
 * <ul>
 *   <li>An operation has migrated the slots away from the shard, or has begun to copy them to it, and the owner was not
 *       seen to restart since.
 *   <li>The primary's previous process did not have the slots open. The current process has had them open since its
 *       start, or claims them if it had forgotten the owner.
 *   <li>The owner does not have the slots open, and is the same process as before that start.
 * </ul>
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
            retain(move -> shard(move.from()).isEmpty() ? SlotSet.empty() : servedBy(move.to()));
            leftovers.stream().filter(this::isDue).findFirst().ifPresent(this::purge);
        }
    }

    private void observe(Shard shard, ReportedNodeState nodeState) {
        long now = context.now().nanos();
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
            retain(move -> move.to().equals(shard.id()) ? SlotSet.empty() : move.slots());
        }
        if (restarted) {
            find(
                    shard,
                    before,
                    nodeState
                            .anomalies()
                            .open()
                            .union(nodeState.slots().minus(shard.slots()))
                            .minus(before.nodeState.anomalies().open()));
        }
    }

    private void find(Shard holder, Primary before, SlotSet openSlots) {
        SlotSet unexplained = openSlots
                .minus(before.nodeState.slots())
                .minus(context.movingSlots())
                .minus(context.manualMigrationsTo(holder.id()));
        if (unexplained.isEmpty()) {
            return;
        }
        for (Shard owner : context.state().map().shards()) {
            Primary primary = primaries.get(owner.id());
            if (primary != null && primary.sinceNanos - before.seenNanos <= 0) {
                SlotSet slots = unexplained
                        .intersect(servedBy(owner.id()))
                        .intersect(migratedSlots(holder, primary.firstOperation));
                if (!slots.isEmpty()) {
                    leftovers.add(new SlotMove(slots, holder.id(), owner.id()));
                }
            }
        }
        dueNanos = context.now().nanosAfter(REPAIR.delayMillis());
        context.leftoverKeys(leftovers);
    }

    private SlotSet migratedSlots(Shard holder, long firstOperation) {
        return context.state().operations().all().stream()
                .filter(operation -> operation.id() >= firstOperation)
                .flatMap(operation -> operation.plan().moves().stream())
                .filter(move -> move.from().equals(holder.id()) || move.to().equals(holder.id()))
                .map(SlotMove::slots)
                .reduce(SlotSet.empty(), SlotSet::union);
    }

    /** Returns the slots that the shard's primary serves without redirecting any client. */
    private SlotSet servedBy(String owner) {
        ReportedNodeState nodeState = primaries.get(owner).nodeState;
        return shard(owner)
                .map(shard -> shard.slots()
                        .intersect(nodeState.slots())
                        .minus(nodeState.anomalies().open()))
                .orElse(SlotSet.empty());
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

    private void purge(SlotMove move) {
        Shard holder = shard(move.from()).orElseThrow();
        SlotSet chunk = SlotSet.ofSlots(move.slots().stream().limit(MAX_SLOTS_PER_COMMAND));
        Optional<Permit<Facts.Purge>> permit =
                context.view(holder).evidence().purge(chunk).permit();
        if (permit.isEmpty()) {
            return;
        }
        PermittedCommand command = PermittedCommands.purge(
                permit.get(), chunk, shard(move.to()).orElseThrow().primary().id(), SLICE_MILLIS);
        commandPending = true;
        dispatcher.send(REPAIR, RepairIntent.onPrimary(holder, command), outcome -> {
            commandPending = false;
            if (!outcome.done()) {
                dueNanos = context.now().nanosAfter(REPAIR.timeoutMillis());
            } else if (MoveStats.of(outcome.stats()).remaining() == 0) {
                onPurged(holder, new SlotMove(chunk, move.from(), move.to()));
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
                        + done.slots().first() + ".");
    }

    private Optional<Shard> shard(String id) {
        return context.state().map().shard(id);
    }
}
