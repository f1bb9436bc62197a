package io.slotkeeper.core.overview;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.membership.MembershipProgress;
import io.slotkeeper.core.migrate.Migrator;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.operation.MoveJournal;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.Progress;
import io.slotkeeper.core.operation.SlotBatch;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Measures the speed of the current operation. It uses the log and the heartbeats, which every coordinator receives, so
 * every coordinator can report progress. The leader's numbers are more precise.
 */
public final class OperationProgressTracker {
    private static final long SAMPLE_EVERY_MILLIS = 500;
    private static final long WINDOW_MILLIS = 10_000;

    private final ClusterModel context;

    /** The leader's in-memory migration state; empty on a follower. */
    private final Optional<Migrator> migrations;

    private final MembershipProgress awaited;
    private final Deque<Sample> samples = new ArrayDeque<>();
    private long current;

    private record Sample(long nanos, int slotsDone, long keys, long bytes) {}

    public OperationProgressTracker(ClusterModel context, Optional<Migrator> migrations) {
        this.context = context;
        this.migrations = migrations;
        this.awaited = new MembershipProgress(context);
    }

    public void tick() {
        Optional<Operation> operation = context.state().operations().current();
        long id = operation.map(Operation::id).orElse(0L);
        if (id != current) {
            samples.clear();
            current = id;
        }
        if (operation.filter(o -> o.state() == OperationState.RUNNING).isEmpty()) {
            samples.clear();
            return;
        }
        if (samples.isEmpty() || context.now().millisSince(samples.getLast().nanos) >= SAMPLE_EVERY_MILLIS) {
            samples.add(sample(operation.get()));
        }
        while (context.now().millisSince(samples.getFirst().nanos) > WINDOW_MILLIS) {
            samples.removeFirst();
        }
    }

    /** Takes a sample. The leader includes the keys of unfinished slots, because a single slot can take minutes. */
    private Sample sample(Operation operation) {
        Progress committed = operation.journal().progress();
        Progress total =
                migrations.map(migrator -> migrator.withOpenBatches(committed)).orElse(committed);
        return new Sample(context.now().nanos(), total.slotsDone(), total.keys(), total.bytes());
    }

    /** Returns the progress of the current operation, or empty if there is none. */
    public Optional<LiveProgress> progress() {
        return context.state().operations().current().map(this::progress);
    }

    private LiveProgress progress(Operation operation) {
        MoveJournal journal = operation.journal();
        Sample now = sample(operation);
        long total = journal.progress().keys() + keysLeft(journal);
        long left = Math.max(0, total - now.keys);
        String waitingFor = (journal.isFinished()
                        ? awaited.waitingFor(operation)
                        : migrations.flatMap(Migrator::waitReason))
                .orElse("");
        if (samples.size() < 2) {
            return new LiveProgress(operation.id(), now.keys, now.bytes, total, 0, 0, -1, waitingFor);
        }
        Sample first = samples.getFirst();
        long millis = Math.max(1, context.now().millisSince(first.nanos));
        // The counts decrease when a copy restarts from the beginning.
        long keyRate = Math.max(0, now.keys - first.keys) * 1000 / millis;
        long byteRate = Math.max(0, now.bytes - first.bytes) * 1000 / millis;
        int slotsDone = now.slotsDone - first.slotsDone;
        long slotsLeft = journal.pendingSlotCount()
                + open(journal).mapToLong(move -> move.slots().size()).sum();
        return new LiveProgress(
                operation.id(),
                now.keys,
                now.bytes,
                total,
                keyRate,
                byteRate,
                keyRate > 0 && left > 0 ? left * 1000 / keyRate : eta(slotsLeft, slotsDone, millis),
                waitingFor);
    }

    private static long eta(long slotsLeft, int slotsDone, long millis) {
        if (slotsLeft == 0) {
            return 0;
        }
        return slotsDone > 0 ? slotsLeft * millis / slotsDone : -1;
    }

    /** Estimates the keys that remain to be moved, assuming that each node's keys are spread evenly over its slots. */
    private long keysLeft(MoveJournal journal) {
        return Stream.concat(journal.pending().stream(), open(journal))
                .mapToLong(this::keys)
                .sum();
    }

    private static Stream<SlotMove> open(MoveJournal journal) {
        return journal.batches().stream().filter(SlotBatch::isOpen).map(SlotBatch::move);
    }

    /** Estimates the keys in the slots of a migration from the total key count of its source. */
    long keys(SlotMove move) {
        Optional<Shard> source = context.state().map().shard(move.from());
        int owned = source.map(s -> s.slots().size()).orElse(0);
        return owned == 0
                ? 0
                : context.observed(source.get().primary())
                        .reportedState()
                        .map(nodeState -> nodeState.keys() * move.slots().size() / owned)
                        .orElse(0L);
    }
}
