package io.slotkeeper.core.operation;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The completed, current and pending work of a slot migration. A new leader can resume the migration from this journal
 * alone.
 *
 * @param waiting the pending slots, for which no batch has been opened
 * @param windows the batches that are not closed, sorted by number
 * @param nextWindow the number of the next batch
 * @param progress the completed work
 */
public record MoveJournal(List<SlotMove> waiting, List<MoveWindow> windows, int nextWindow, Progress progress) {
    public MoveJournal {
        waiting = List.copyOf(waiting);
        windows = List.copyOf(windows);
        Objects.requireNonNull(progress);
    }

    /** Returns the initial journal, in which every slot is pending from its current owner to the target in the plan. */
    public static MoveJournal of(OperationPlan plan, SlotMap map) {
        List<SlotMove> waiting = new ArrayList<>();
        for (SlotMove move : plan.moves()) {
            for (Shard owner : map.shards()) {
                SlotSet slots = owner.slots().intersect(move.slots());
                if (!slots.isEmpty() && !owner.id().equals(move.to())) {
                    waiting.add(new SlotMove(slots, owner.id(), move.to()));
                }
            }
        }
        return new MoveJournal(waiting, List.of(), 1, Progress.NONE);
    }

    /** Replaces the pending work with that of a new plan. No batch may be open. */
    public MoveJournal renewed(OperationPlan plan, SlotMap map) {
        return new MoveJournal(of(plan, map).waiting, windows, nextWindow, progress);
    }

    /**
     * Returns whether the pending work is still valid: the sources still own the slots, and the targets exist and are
     * not lost.
     */
    public boolean isUpToDate(SlotMap map) {
        return waiting.stream()
                .allMatch(move -> map.shard(move.to())
                                .filter(to -> to.state() != ShardState.LOST)
                                .isPresent()
                        && map.shard(move.from())
                                .filter(from -> from.slots().containsAll(move.slots()))
                                .isPresent());
    }

    /** Returns whether no batch is open and no slot is pending. */
    public boolean isFinished() {
        return waiting.isEmpty() && windows.isEmpty();
    }

    public int slotsWaiting() {
        return waiting.stream().mapToInt(m -> m.slots().size()).sum();
    }

    public Optional<MoveWindow> window(int number) {
        return windows.stream().filter(w -> w.number() == number).findFirst();
    }

    /**
     * Opens one batch for each migration.
     *
     * @throws IllegalArgumentException if a slot is not pending for that source and target
     */
    public MoveJournal open(List<SlotMove> moves) {
        List<SlotMove> left = new ArrayList<>(waiting);
        List<MoveWindow> open = new ArrayList<>(windows);
        int number = nextWindow;
        for (SlotMove move : moves) {
            left = without(left, move);
            open.add(new MoveWindow(number++, move, MoveWindow.State.OPEN));
        }
        return new MoveJournal(left, open, number, progress);
    }

    /** Removes slots from the pending work, so that they stay on their current shard. */
    public MoveJournal skip(SlotMove move) {
        return new MoveJournal(
                without(waiting, move),
                windows,
                nextWindow,
                progress.plusSkipped(move.slots().size()));
    }

    /** Drops all pending work. */
    public MoveJournal withoutWaiting() {
        return new MoveJournal(List.of(), windows, nextWindow, progress);
    }

    public MoveJournal handOver(int number, long keys, long bytes) {
        int slots = window(number).orElseThrow().move().slots().size();
        return replace(
                        number,
                        w -> w.withState(w.state().isCopy() ? MoveWindow.State.SWITCHED : MoveWindow.State.HANDED_OVER))
                .withProgress(progress.plus(slots, keys, bytes));
    }

    public MoveJournal takeBack(int number) {
        return replace(
                number,
                w -> w.withState(
                        w.state() == MoveWindow.State.OPEN
                                ? MoveWindow.State.TAKING_BACK
                                : MoveWindow.State.DISCARDING));
    }

    /**
     * Starts the copy phase of a batch; the target holds no other keys of its slots. A batch that was already being
     * copied, or was migrating atomically, restarts under a new number.
     */
    public MoveJournal copy(int number) {
        MoveWindow window = window(number).orElseThrow();
        if (window.state() == MoveWindow.State.OPEN) {
            return replace(number, w -> w.withState(MoveWindow.State.COPYING));
        }
        List<MoveWindow> others = new ArrayList<>(windows);
        others.remove(window);
        others.add(new MoveWindow(nextWindow, window.move(), MoveWindow.State.COPYING));
        return new MoveJournal(waiting, others, nextWindow + 1, progress);
    }

    /** Lets the servers move a batch themselves, by atomic slot migration. */
    public MoveJournal entrust(int number) {
        return replace(number, w -> w.withState(MoveWindow.State.ATOMIC));
    }

    /** Cancels the rollback of a batch, because some keys have already reached the target. */
    public MoveJournal goOn(int number) {
        return replace(number, w -> w.withState(MoveWindow.State.OPEN));
    }

    /**
     * Closes batches.
     *
     * @param again whether slots that were rolled back become pending again; otherwise they stay on the source
     */
    public MoveJournal close(Collection<Integer> numbers, boolean again) {
        List<SlotMove> left = new ArrayList<>(waiting);
        if (again) {
            windows.stream()
                    .filter(w -> numbers.contains(w.number()) && w.state().isTakenBack())
                    .forEach(w -> addTo(left, w.move()));
        }
        return new MoveJournal(
                left,
                windows.stream().filter(w -> !numbers.contains(w.number())).toList(),
                nextWindow,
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

    private MoveJournal replace(int number, UnaryOperator<MoveWindow> change) {
        return new MoveJournal(
                waiting,
                windows.stream()
                        .map(w -> w.number() == number ? change.apply(w) : w)
                        .toList(),
                nextWindow,
                progress);
    }

    private MoveJournal withProgress(Progress next) {
        return new MoveJournal(waiting, windows, nextWindow, next);
    }

    private static List<SlotMove> without(List<SlotMove> moves, SlotMove taken) {
        List<SlotMove> left = new ArrayList<>();
        boolean found = false;
        for (SlotMove move : moves) {
            boolean holds = move.from().equals(taken.from())
                    && move.to().equals(taken.to())
                    && move.slots().containsAll(taken.slots());
            SlotSet rest = holds ? move.slots().minus(taken.slots()) : move.slots();
            found |= holds;
            if (!rest.isEmpty()) {
                left.add(new SlotMove(rest, move.from(), move.to()));
            }
        }
        if (!found) {
            throw new IllegalArgumentException(
                    "slots " + taken.slots() + " are not waiting to move from " + taken.from() + " to " + taken.to());
        }
        return left;
    }
}
