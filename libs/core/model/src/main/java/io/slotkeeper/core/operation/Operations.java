package io.slotkeeper.core.operation;

import io.slotkeeper.core.map.SlotMove;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All operations that the cluster remembers. Immutable.
 *
 * <p>At most one operation migrates slots at a time, and the others are queued. Two concurrent operations would compete
 * for the same nodes, and the second one was planned for a slot map that the first one is changing. Each group has
 * its own queue, because groups share no nodes.
 *
 * @param all the operations, sorted by id
 * @param nextId the id of the next operation
 * @param copyEnds the recorded copy ends of batches that were cut over; each is removed together with its batch
 */
public record Operations(List<Operation> all, long nextId, List<CopyEnd> copyEnds) {
    /** The maximum number of ended operations that are kept. */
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

    /** Returns the operation in progress, which may be running, paused or aborting. */
    public Optional<Operation> current() {
        for (Operation operation : all) {
            if (operation.isLive() && operation.state() != OperationState.QUEUED) {
                return Optional.of(operation);
            }
        }
        return Optional.empty();
    }

    /**
     * Returns a clause that names what a queued operation waits for: the operation in progress, or else the first one
     * in the queue.
     */
    public String waitReason(Operation queued) {
        return current()
                .or(() -> nextQueued().filter(first -> first.id() < queued.id()))
                .map(before -> "operation " + before.id() + " must finish first" + pausedClause(before))
                .orElse("");
    }

    private static String pausedClause(Operation operation) {
        String reason = operation.status().text().replaceFirst("\\.$", "");
        return operation.state() == OperationState.PAUSED
                ? ", but is paused" + (reason.isEmpty() ? "" : ": " + reason)
                : "";
    }

    /** Returns whether any operation has not ended. This is a plain loop because it runs for every heartbeat. */
    public boolean hasLive() {
        for (Operation operation : all) {
            if (operation.isLive()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the operations that have not ended. */
    public Stream<Operation> live() {
        return all.stream().filter(Operation::isLive);
    }

    /** Returns a copy that contains only the operations on one group, or on no particular one if the name is empty. */
    public Operations of(String group) {
        return new Operations(
                all.stream().filter(o -> o.plan().shard().equals(group)).toList(), nextId, copyEnds);
    }

    /** Returns a copy that contains only the ended operations. */
    public Operations ended() {
        return new Operations(all.stream().filter(o -> !o.isLive()).toList(), nextId, List.of());
    }

    /** Returns the oldest queued operation. */
    public Optional<Operation> nextQueued() {
        return all.stream().filter(o -> o.state() == OperationState.QUEUED).findFirst();
    }

    /** Returns all batches that are not closed. */
    public Stream<SlotBatch> batches() {
        return all.stream().flatMap(o -> o.journal().batches().stream());
    }

    /**
     * Returns the shards that take part in an atomic slot migration. The owner of those slots is unknown until the
     * nodes report it, so the primaries of these shards are not replaced.
     */
    public Set<String> shardsInAtomicMigration() {
        return batches()
                .filter(batch -> batch.state() == SlotBatch.State.ATOMIC)
                .flatMap(batch -> Stream.of(batch.move().from(), batch.move().to()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the migrations that the slot map lists as in progress. */
    public List<SlotMove> openMigrations() {
        return batches().filter(SlotBatch::isOpen).map(SlotBatch::move).toList();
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
                                || operation.journal().batch(end.batch()).isPresent())
                        .toList());
    }

    /**
     * Returns the copy end of a batch. It is empty if the batch was handed over while a coordinator could not read that
     * record type.
     */
    public Optional<CopyEnd> copyEnd(long id, int batch) {
        return copyEnds.stream().filter(end -> end.isOf(id, batch)).findFirst();
    }

    /** Returns a copy in which this copy end replaces the previous one of its batch. */
    public Operations with(CopyEnd end) {
        Stream<CopyEnd> others = copyEnds.stream().filter(other -> !other.isOf(end.operation(), end.batch()));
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
