package io.slotkeeper.core.operation;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The completed, current and pending work of a slot migration. A new leader can resume the migration from this journal
 * alone.
 *
 * @param pending the pending slots, for which no batch has been opened
 * @param batches the batches that are not closed, sorted by number
 * @param nextBatch the number of the next batch
 * @param progress the completed work
 */
public record MoveJournal(List<SlotMove> pending, List<SlotBatch> batches, int nextBatch, Progress progress) {
    public MoveJournal {
        pending = List.copyOf(pending);
        batches = List.copyOf(batches);
        Objects.requireNonNull(progress);
    }

    /** Returns the initial journal, in which every slot is pending from its current owner to the target in the plan. */
    public static MoveJournal of(OperationPlan plan, SlotMap map) {
        List<SlotMove> pending = new ArrayList<>();
        for (SlotMove move : plan.moves()) {
            for (Shard owner : map.shards()) {
                SlotSet slots = owner.slots().intersect(move.slots());
                if (!slots.isEmpty() && !owner.id().equals(move.to())) {
                    pending.add(new SlotMove(slots, owner.id(), move.to()));
                }
            }
        }
        return new MoveJournal(pending, List.of(), 1, Progress.NONE);
    }

    /** Replaces the pending work with that of a new plan. No batch may be open. */
    public MoveJournal replanned(OperationPlan plan, SlotMap map) {
        return new MoveJournal(of(plan, map).pending, batches, nextBatch, progress);
    }

    /**
     * Returns whether the pending work is still valid: the sources still own the slots, and the targets exist and are
     * not lost.
     */
    public boolean isUpToDate(SlotMap map) {
        return pending.stream()
                .allMatch(move -> MovePlans.stillPossible(map, move).equals(move.slots()));
    }

    /** Returns whether no batch is open and no slot is pending. */
    public boolean isFinished() {
        return pending.isEmpty() && batches.isEmpty();
    }

    public int pendingSlotCount() {
        return pending.stream().mapToInt(m -> m.slots().size()).sum();
    }

    public Optional<SlotBatch> batch(int number) {
        return batches.stream().filter(w -> w.number() == number).findFirst();
    }

    /** Returns whether the journal has that batch in a matching state. */
    public boolean hasBatch(int number, Predicate<SlotBatch.State> state) {
        return batch(number).map(SlotBatch::state).filter(state).isPresent();
    }

    /**
     * Opens one batch for each migration.
     *
     * @throws IllegalArgumentException if a slot is not pending for that source and target
     */
    public MoveJournal open(List<SlotMove> moves) {
        List<SlotMove> remaining = new ArrayList<>(pending);
        List<SlotBatch> open = new ArrayList<>(batches);
        int number = nextBatch;
        for (SlotMove move : moves) {
            remaining = without(remaining, move);
            open.add(new SlotBatch(number++, move, SlotBatch.State.OPEN));
        }
        return new MoveJournal(remaining, open, number, progress);
    }

    /** Removes slots from the pending work, so that they stay on their current shard. */
    public MoveJournal skip(SlotMove move) {
        return new MoveJournal(
                without(pending, move),
                batches,
                nextBatch,
                progress.plusSkipped(move.slots().size()));
    }

    /** Drops all pending work. */
    public MoveJournal withoutPending() {
        return new MoveJournal(List.of(), batches, nextBatch, progress);
    }

    public MoveJournal handOver(int number, long keys, long bytes) {
        SlotBatch batch = batch(number).orElseThrow();
        SlotBatch.State next = batch.state().isCopy() ? SlotBatch.State.SWITCHED : SlotBatch.State.HANDED_OVER;
        Progress total = progress.plus(batch.move().slots().size(), keys, bytes);
        return new MoveJournal(pending, withState(number, next).batches, nextBatch, total);
    }

    public MoveJournal rollBack(int number) {
        boolean open = hasBatch(number, SlotBatch.State.OPEN::equals);
        return withState(number, open ? SlotBatch.State.TAKING_BACK : SlotBatch.State.DISCARDING);
    }

    public MoveJournal withState(int number, SlotBatch.State state) {
        List<SlotBatch> next = batches.stream()
                .map(batch -> batch.number() == number ? new SlotBatch(number, batch.move(), state) : batch)
                .toList();
        return new MoveJournal(pending, next, nextBatch, progress);
    }

    /**
     * Starts the copy phase of a batch; the target holds no other keys of its slots. A batch that was already being
     * copied, or was migrating atomically, restarts under a new number.
     */
    public MoveJournal copy(int number) {
        SlotBatch batch = batch(number).orElseThrow();
        if (batch.state() == SlotBatch.State.OPEN) {
            return withState(number, SlotBatch.State.COPYING);
        }
        List<SlotBatch> others = new ArrayList<>(batches);
        others.remove(batch);
        others.add(new SlotBatch(nextBatch, batch.move(), SlotBatch.State.COPYING));
        return new MoveJournal(pending, others, nextBatch + 1, progress);
    }

    /**
     * Closes batches.
     *
     * @param retry whether slots that were rolled back become pending again; otherwise they stay on the source
     */
    public MoveJournal close(Collection<Integer> numbers, boolean retry) {
        List<SlotMove> remaining = new ArrayList<>(pending);
        if (retry) {
            batches.stream()
                    .filter(w -> numbers.contains(w.number()) && w.state().isRolledBack())
                    .forEach(w -> addTo(remaining, w.move()));
        }
        return new MoveJournal(
                remaining,
                batches.stream().filter(w -> !numbers.contains(w.number())).toList(),
                nextBatch,
                progress);
    }

    /** Adds a migration to the list, which has at most one entry for each pair of shards. */
    private static void addTo(List<SlotMove> moves, SlotMove more) {
        for (int i = 0; i < moves.size(); i++) {
            SlotMove move = moves.get(i);
            if (move.from().equals(more.from()) && move.to().equals(more.to())) {
                moves.set(i, new SlotMove(move.slots().union(more.slots()), move.from(), move.to()));
                return;
            }
        }
        moves.add(more);
    }

    private static List<SlotMove> without(List<SlotMove> moves, SlotMove taken) {
        List<SlotMove> remaining = new ArrayList<>();
        boolean found = false;
        for (SlotMove move : moves) {
            boolean holds = move.from().equals(taken.from())
                    && move.to().equals(taken.to())
                    && move.slots().containsAll(taken.slots());
            SlotSet rest = holds ? move.slots().minus(taken.slots()) : move.slots();
            found |= holds;
            if (!rest.isEmpty()) {
                remaining.add(new SlotMove(rest, move.from(), move.to()));
            }
        }
        if (!found) {
            throw new IllegalArgumentException(
                    "slots " + taken.slots() + " are not waiting to move from " + taken.from() + " to " + taken.to());
        }
        return remaining;
    }
}
