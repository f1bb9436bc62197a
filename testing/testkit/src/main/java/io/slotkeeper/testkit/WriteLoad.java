package io.slotkeeper.testkit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import redis.clients.jedis.HostAndPort;

/**
 * Writes unique keys from several threads as fast as the pacing allows, and records every acknowledgement.
 *
 * <p>Writers follow MOVED and ASK by default. After an error, a writer retries the same write on another node about 0.5
 * ms later, until the write is acknowledged. The time that a write was blocked is therefore the time that its slot was
 * not writable. Repeating a write with an unknown outcome is harmless, because no other writer uses the key.
 * Thread-safe.
 */
public final class WriteLoad implements AutoCloseable {
    /**
     * The writers record the times themselves, so waiting threads poll slowly and leave the CPUs to the system under
     * test.
     */
    private static final long POLL_NANOS = 5_000_000;

    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(30);

    private static final AtomicInteger NEXT_WRITER = new AtomicInteger();

    private final Map<String, LongAdder> errors = new ConcurrentHashMap<>();
    private final List<Writer> writers = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();

    private WriteLoad(WriteLoadOptions options) {
        int count = options.writers().count();
        int first = options.writers().first().orElseGet(() -> reserve(count));
        for (int i = 0; i < count; i++) {
            Writer writer = new Writer(first + i, options, errors);
            Thread thread = new Thread(writer, "write-load-" + i);
            thread.setDaemon(true);
            writers.add(writer);
            threads.add(thread);
        }
    }

    /**
     * Reserves writer indexes that no other load in this JVM uses, and returns the first. Use this for a load in
     * another process.
     */
    public static int reserve(int count) {
        return NEXT_WRITER.getAndAdd(count);
    }

    /** Starts the writers. */
    public static WriteLoad start(WriteLoadOptions options) {
        WriteLoad load = new WriteLoad(options);
        load.threads.forEach(Thread::start);
        return load;
    }

    /** Returns the number of acknowledged writes so far. */
    public long acknowledged() {
        return writers.stream().mapToLong(Writer::acknowledged).sum();
    }

    /**
     * Waits for this many more acknowledged writes.
     *
     * @throws AssertionError on timeout
     */
    public void awaitMore(long writes, Duration timeout) {
        long target = acknowledged() + writes;
        await(() -> acknowledged() >= target ? Optional.of(true) : Optional.empty(), timeout, writes + " more writes");
    }

    /**
     * Waits for a write to one of these slots that was sent and acknowledged after the given time; see
     * {@link History#firstAckSentAfter}.
     *
     * @throws AssertionError on timeout
     */
    public Ack awaitAckSentAfter(long nanoTime, IntPredicate slots, Duration timeout) {
        return await(
                () -> firstAckSentAfter(nanoTime, ack -> slots.test(ack.slot())),
                timeout,
                "a write after the given instant");
    }

    /**
     * Waits for a write to one of these slots that was sent after a node was killed, and that a different node
     * acknowledged. A signal takes a few microseconds to act, and the killed node may still answer until then.
     *
     * @param killedAt {@link System#nanoTime()} just before the signal
     * @throws AssertionError on timeout
     */
    public Ack awaitAckFromOtherNode(HostAndPort killed, long killedAt, IntPredicate slots, Duration timeout) {
        return await(
                () -> firstAckSentAfter(
                        killedAt, ack -> slots.test(ack.slot()) && !ack.node().equals(killed)),
                timeout,
                "a write acknowledged by a node other than " + killed);
    }

    /** Returns everything that was recorded so far. */
    public History history() {
        List<Ack> acks = writers.stream()
                .flatMap(writer -> writer.acks().stream())
                .sorted(Comparator.comparingLong(ack -> ack.times().acked()))
                .toList();
        Map<String, Long> counts = errors.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().sum()));
        return new History(acks, counts);
    }

    /**
     * Stops the writers and returns everything they recorded. A blocked write is abandoned.
     *
     * @throws IllegalStateException if a writer failed for any reason other than a Redis error or timeout
     */
    public History stop() {
        close();
        writers.forEach(Writer::rethrow);
        return history();
    }

    /** Stops the writers. Calling this again has no effect. */
    @Override
    public void close() {
        writers.forEach(Writer::stop);
        for (Thread thread : threads) {
            try {
                thread.join(JOIN_TIMEOUT.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while stopping the write load", e);
            }
        }
    }

    private Optional<Ack> firstAckSentAfter(long nanoTime, Predicate<Ack> filter) {
        return writers.stream()
                .flatMap(writer -> writer.firstAckSentAfter(nanoTime, filter).stream())
                .min(Comparator.comparingLong(ack -> ack.times().acked()));
    }

    private <T> T await(java.util.function.Supplier<Optional<T>> condition, Duration timeout, String description) {
        long deadline = System.nanoTime() + timeout.toNanos();
        Optional<T> result = condition.get();
        while (result.isEmpty()) {
            writers.forEach(Writer::rethrow);
            if (System.nanoTime() - deadline > 0 || Thread.currentThread().isInterrupted()) {
                throw new AssertionError("Timed out after " + timeout + " waiting for " + description
                        + "; failed attempts: " + history().errors());
            }
            LockSupport.parkNanos(POLL_NANOS);
            result = condition.get();
        }
        return result.get();
    }
}
