package io.slotkeeper.core.operation;

import io.slotkeeper.core.map.SlotMove;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All operations that are remembered. Immutable. At most one of them moves slots at any time: two would meet at the same
 * nodes and the second was planned for what the first is changing. The others queue.
 *
 * @param all in the order of their ids
 * @param nextId id of the next one
 * @param copyEnds of switched windows, as far as they were recorded; each goes with its window
 */
public record Operations(List<Operation> all, long nextId, List<CopyEnd> copyEnds) {
    /** How many ended ones are kept. */
    public static final int ENDED_LIMIT = 50;

    public Operations {
        all = List.copyOf(all);
        copyEnds = List.copyOf(copyEnds);
    }

    public static Operations none() {
        return new Operations(List.of(), 1, List.of());
    }

    public Optional<Operation> find(long id) {
        return all.stream().filter(o -> o.id() == id).findFirst();
    }

    /** The one that moves slots, or stands still in the middle of it. */
    public Optional<Operation> current() {
        for (Operation operation : all) {
            if (operation.isLive() && operation.state() != OperationState.QUEUED) {
                return Optional.of(operation);
            }
        }
        return Optional.empty();
    }

    /** What a queued operation waits for, one clause: the one that is under way, or else the first in the queue. */
    public String obstacle(Operation queued) {
        return current()
                .or(() -> nextQueued().filter(first -> first.id() < queued.id()))
                .map(before -> "operation " + before.id() + " has to end" + standstill(before))
                .orElse("");
    }

    private static String standstill(Operation operation) {
        String why = operation.status().text().replaceFirst("\\.$", "");
        return operation.state() == OperationState.PAUSED
                ? ", which is paused" + (why.isEmpty() ? "" : ": " + why)
                : "";
    }

    /** Whether any has not ended. A plain loop: it is asked at every report. */
    public boolean hasLive() {
        for (Operation operation : all) {
            if (operation.isLive()) {
                return true;
            }
        }
        return false;
    }

    /** The operation if it has that window, and the window is in such a state. */
    public Optional<Operation> find(long id, int window, Predicate<MoveWindow.State> state) {
        return find(id).filter(operation -> operation
                .journal()
                .window(window)
                .filter(found -> state.test(found.state()))
                .isPresent());
    }

    /** The same without those that have not ended. */
    public Operations ended() {
        return new Operations(all.stream().filter(o -> !o.isLive()).toList(), nextId, List.of());
    }

    /** The oldest that waits. */
    public Optional<Operation> nextQueued() {
        return all.stream().filter(o -> o.state() == OperationState.QUEUED).findFirst();
    }

    /** Windows that are not closed. */
    public Stream<MoveWindow> windows() {
        return all.stream().flatMap(o -> o.journal().windows().stream());
    }

    /**
     * Shards whose nodes are moving slots among them by themselves: before they have said who owns them, nobody knows, and no primary of
     * these shards is replaced.
     */
    public Set<String> undecided() {
        return windows()
                .filter(window -> window.state() == MoveWindow.State.ATOMIC)
                .flatMap(window -> Stream.of(window.move().from(), window.move().to()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** What the slot map shows as open migrations. */
    public List<SlotMove> openMigrations() {
        return windows().filter(MoveWindow::isOpen).map(MoveWindow::move).toList();
    }

    public Operations plus(Operation operation) {
        List<Operation> next = new ArrayList<>(all);
        next.add(operation);
        return new Operations(trimmed(next), Math.max(nextId, operation.id() + 1), copyEnds);
    }

    public Operations replace(Operation operation) {
        return new Operations(
                trimmed(all.stream()
                        .map(o -> o.id() == operation.id() ? operation : o)
                        .toList()),
                nextId,
                copyEnds.stream()
                        .filter(end -> end.operation() != operation.id()
                                || operation.journal().window(end.window()).isPresent())
                        .toList());
    }

    /** Empty for a window that was handed over while some coordinator could not read of it. */
    public Optional<CopyEnd> copyEnd(long id, int window) {
        return copyEnds.stream().filter(end -> end.isOf(id, window)).findFirst();
    }

    /** In place of what was known of its window. */
    public Operations with(CopyEnd end) {
        Stream<CopyEnd> others = copyEnds.stream().filter(other -> !other.isOf(end.operation(), end.window()));
        return new Operations(all, nextId, Stream.concat(others, Stream.of(end)).toList());
    }

    private static List<Operation> trimmed(List<Operation> operations) {
        long ended = operations.stream().filter(o -> !o.isLive()).count();
        long drop = Math.max(0, ended - ENDED_LIMIT);
        List<Operation> kept = new ArrayList<>();
        for (Operation operation : operations) {
            if (!operation.isLive() && drop > 0) {
                drop--;
            } else {
                kept.add(operation);
            }
        }
        return kept;
    }
}
