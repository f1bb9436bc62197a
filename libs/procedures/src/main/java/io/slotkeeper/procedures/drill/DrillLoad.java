package io.slotkeeper.procedures.drill;

import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.procedures.redis.NodeAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** The writers of one drill, and the acknowledgements and errors that they have received. */
final class DrillLoad implements AutoCloseable {
    private static final int WRITERS = 2;
    private static final long POLL_NANOS = 5_000_000;

    private final Deque<Ack> acks = new ConcurrentLinkedDeque<>();
    private final Map<String, Long> errors = new ConcurrentHashMap<>();
    private final List<DrillWriter> writers = new ArrayList<>();
    private final List<CompletableFuture<Void>> running = new ArrayList<>();

    /** Starts the writers. */
    DrillLoad(DrillTarget target, RedisAccess access) {
        String run = Long.toString(System.nanoTime() & Long.MAX_VALUE, Character.MAX_RADIX);
        for (int i = 0; i < WRITERS; i++) {
            DrillWriter writer = new DrillWriter(
                    target,
                    access,
                    DrillRun.PREFIX + run + ":w" + i + ":",
                    acks::add,
                    code -> errors.merge(code, 1L, Long::sum));
            writers.add(writer);
            running.add(CompletableFuture.runAsync(writer, task -> new Thread(task, "drill-writer").start()));
        }
    }

    /** Waits until this many writes are acknowledged. Returns false on timeout. */
    boolean awaitWrites(int count, Duration timeout) {
        return await(() -> acks.size() >= count, timeout);
    }

    /** Waits until another node acknowledges a write that was sent after the given time. Returns false on timeout. */
    boolean awaitOtherNode(NodeAddress former, long afterNanos, Duration timeout) {
        return await(
                () -> acks.stream()
                        .anyMatch(ack ->
                                ack.sentNanos() - afterNanos >= 0 && !ack.node().equals(former)),
                timeout);
    }

    private boolean await(BooleanSupplier condition, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            // A writer only stops early by throwing, and getNow rethrows that exception.
            running.forEach(writer -> writer.getNow(null));
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return true;
    }

    /** Returns the acknowledged writes, in the order of their acknowledgement. */
    List<Ack> acks() {
        return acks.stream()
                .sorted((one, other) -> Long.signum(one.ackedNanos() - other.ackedNanos()))
                .toList();
    }

    /** Returns the number of failed attempts by error code. */
    Map<String, Long> errors() {
        return Map.copyOf(errors);
    }

    /** Stops the writers and waits for them. */
    void stop() {
        writers.forEach(DrillWriter::stop);
        running.forEach(CompletableFuture::join);
    }

    @Override
    public void close() {
        stop();
    }
}
