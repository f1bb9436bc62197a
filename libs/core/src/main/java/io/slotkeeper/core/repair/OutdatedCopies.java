package io.slotkeeper.core.repair;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.context.Effect.Note.Level;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.protocol.MoveFigures;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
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
 * holds, and {@link OrphanSlots} handles the other cases:
 *
 * <ul>
 *   <li>An operation has migrated the slots away from the shard, or has begun to copy them to it, and the owner was not
 *       seen to restart since.
 *   <li>The primary's previous process did not have the slots open. The current process has had them open since its
 *       start, or claims them if it had forgotten the owner.
 *   <li>The owner does not have the slots open, and is the same process as before that start.
 * </ul>
 */
final class OutdatedCopies {
    private static final int SLOTS_AT_ONCE = 512;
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
    private final List<SlotMove> outdated = new ArrayList<>();

    private boolean ordering;
    private long dueNanos;

    /**
     * One server process as the primary of a shard at one epoch.
     *
     * @param firstOperation the first operation after the last restart; the shard may have lost keys that earlier
     *     operations brought
     */
    private record Primary(NodeView view, long epoch, long sinceNanos, long seenNanos, long firstOperation) {}

    OutdatedCopies(LoopContext context, Leases leases, RepairDispatcher dispatcher) {
        this.context = context;
        this.dispatcher = dispatcher;
        this.leases = leases;
    }

    void tick() {
        for (Shard shard : context.state().map().shards()) {
            NodeSight primary = context.sight(shard.primary());
            if (primary.isUpAs(NodeRole.PRIMARY)) {
                observe(shard, primary.view().orElseThrow());
            }
        }
        if (!ordering) {
            keep(move -> shard(move.from()).isEmpty() ? SlotSet.empty() : servedBy(move.to()));
            outdated.stream().filter(this::isDue).findFirst().ifPresent(this::purge);
        }
    }

    private void observe(Shard shard, NodeView view) {
        long now = context.now().nanos();
        Primary before = primaries.computeIfAbsent(shard.id(), first -> new Primary(view, shard.epoch(), now, now, 0));
        boolean sameProcess = before.view.runId().equals(view.runId());
        boolean restarted = !sameProcess && before.view.id().equals(view.id());
        boolean unchanged = sameProcess && before.epoch == shard.epoch();
        long firstOperation = restarted ? context.state().operations().nextId() : before.firstOperation;
        primaries.put(
                shard.id(), new Primary(view, shard.epoch(), unchanged ? before.sinceNanos : now, now, firstOperation));
        if (!unchanged) {
            keep(move -> move.to().equals(shard.id()) ? SlotSet.empty() : move.slots());
        }
        if (restarted) {
            find(
                    shard,
                    before,
                    view.looseEnds()
                            .open()
                            .union(view.slots().minus(shard.slots()))
                            .minus(before.view.looseEnds().open()));
        }
    }

    private void find(Shard holder, Primary before, SlotSet marked) {
        SlotSet unexplained = marked.minus(before.view.slots())
                .minus(context.movingSlots())
                .minus(context.openedByHandTo(holder.id()));
        if (unexplained.isEmpty()) {
            return;
        }
        for (Shard owner : context.state().map().shards()) {
            Primary primary = primaries.get(owner.id());
            if (primary != null && primary.sinceNanos - before.seenNanos <= 0) {
                SlotSet slots = unexplained
                        .intersect(servedBy(owner.id()))
                        .intersect(onceCopied(holder, primary.firstOperation));
                if (!slots.isEmpty()) {
                    outdated.add(new SlotMove(slots, holder.id(), owner.id()));
                }
            }
        }
        dueNanos = context.now().nanosAfter(REPAIR.delayMillis());
        context.outdatedCopies(outdated);
    }

    private SlotSet onceCopied(Shard holder, long firstOperation) {
        return context.state().operations().all().stream()
                .filter(operation -> operation.id() >= firstOperation)
                .flatMap(operation -> operation.plan().moves().stream())
                .filter(move -> move.from().equals(holder.id()) || move.to().equals(holder.id()))
                .map(SlotMove::slots)
                .reduce(SlotSet.empty(), SlotSet::union);
    }

    /** Returns the slots that the shard's primary serves without redirecting any client. */
    private SlotSet servedBy(String owner) {
        NodeView view = primaries.get(owner).view;
        return shard(owner)
                .map(shard -> shard.slots()
                        .intersect(view.slots())
                        .minus(view.looseEnds().open()))
                .orElse(SlotSet.empty());
    }

    /** Restricts each entry to the slots that the function returns for it. */
    private void keep(Function<SlotMove, SlotSet> which) {
        List<SlotMove> before = List.copyOf(outdated);
        outdated.clear();
        for (SlotMove move : before) {
            SlotSet slots = move.slots().intersect(which.apply(move));
            if (!slots.isEmpty()) {
                outdated.add(new SlotMove(slots, move.from(), move.to()));
            }
        }
        if (!ordering) {
            context.outdatedCopies(outdated);
        }
    }

    private boolean isDue(SlotMove move) {
        return context.now().nanos() - dueNanos >= 0 && isAtWork(move.from()) && isAtWork(move.to());
    }

    private boolean isAtWork(String id) {
        Shard shard = shard(id).orElseThrow();
        NodeSight primary = context.sight(shard.primary());
        return shard.state() == ShardState.ACTIVE
                && primary.isUpAs(NodeRole.PRIMARY)
                && !primary.view().orElseThrow().isUnproven()
                && leases.mayOrder(shard.primary())
                && !dispatcher.isPaused(REPAIR, id);
    }

    private void purge(SlotMove move) {
        Shard holder = shard(move.from()).orElseThrow();
        SlotSet some = SlotSet.ofSlots(move.slots().stream().limit(SLOTS_AT_ONCE));
        Order order = new SlotOrder.PurgeSlots(
                some, shard(move.to()).orElseThrow().primary().id(), SLICE_MILLIS);
        ordering = true;
        dispatcher.send(REPAIR, RepairIntent.onPrimary(holder, order), outcome -> {
            ordering = false;
            if (!outcome.done()) {
                dueNanos = context.now().nanosAfter(REPAIR.timeoutMillis());
            } else if (MoveFigures.of(outcome.figures()).left() == 0) {
                purged(holder, new SlotMove(some, move.from(), move.to()));
            }
        });
    }

    private void purged(Shard holder, SlotMove done) {
        keep(move -> move.from().equals(done.from()) ? move.slots().minus(done.slots()) : move.slots());
        context.note(
                Level.INFO,
                holder.id(),
                "OUTDATED_COPIES_DELETED",
                holder.primary().label() + " loaded leftover keys from disk that belong to shard " + done.to() + ". Deleted them in " + done.slots().size() + " slots, starting at slot " + done.slots().first() + ".");
    }

    private Optional<Shard> shard(String id) {
        return context.state().map().shard(id);
    }
}
