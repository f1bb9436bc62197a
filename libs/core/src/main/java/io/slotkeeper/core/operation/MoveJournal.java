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
 * What a move of slots has done, is doing and has yet to do. Enough for another leader to go on.
 *
 * @param waiting slots that no window has been opened for
 * @param windows the windows that are not closed, in the order of their numbers
 * @param nextWindow number of the next window
 * @param progress what is finished
 */
public record MoveJournal(List<SlotMove> waiting, List<MoveWindow> windows, int nextWindow, Progress progress) {
    public MoveJournal {
        waiting = List.copyOf(waiting);
        windows = List.copyOf(windows);
        Objects.requireNonNull(progress);
    }

    /** The journal at the start: every slot goes from its present owner to the shard that the plan gives it to. */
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

    /** What is left to do by another plan; only while no window is open. */
    public MoveJournal renewed(OperationPlan plan, SlotMap map) {
        return new MoveJournal(of(plan, map).waiting, windows, nextWindow, progress);
    }

    /** Whether what waits can still move: its slots are where they were, and the shards are there that they go to. */
    public boolean isUpToDate(SlotMap map) {
        return waiting.stream()
                .allMatch(move -> map.shard(move.to())
                                .filter(to -> to.state() != ShardState.LOST)
                                .isPresent()
                        && map.shard(move.from())
                                .filter(from -> from.slots().containsAll(move.slots()))
                                .isPresent());
    }

    /** Nothing is open and nothing waits. */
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
     * Opens windows.
     *
     * @throws IllegalArgumentException if a slot does not wait for this move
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

    /** Takes slots out of what waits; they stay where they are. */
    public MoveJournal skip(SlotMove move) {
        return new MoveJournal(
                without(waiting, move),
                windows,
                nextWindow,
                progress.plusSkipped(move.slots().size()));
    }

    /** Forgets all that waits. */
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
     * The keys of a window are copied: the target holds nothing else of its slots. If they were already, or if the nodes were to move
     * them, the window becomes another one.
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

    /** The nodes move a window's slots by themselves. */
    public MoveJournal entrust(int number) {
        return replace(number, w -> w.withState(MoveWindow.State.ATOMIC));
    }

    /** Puts a window that was to be taken back on its way again: keys had come to the target already. */
    public MoveJournal goOn(int number) {
        return replace(number, w -> w.withState(MoveWindow.State.OPEN));
    }

    /**
     * Closes windows.
     *
     * @param again whether slots that were taken back wait anew; else they stay where they are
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

    /** There is one move for every pair of shards. */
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
                    "slots " + taken.slots() + " do not wait to move from " + taken.from() + " to " + taken.to());
        }
        return left;
    }
}
