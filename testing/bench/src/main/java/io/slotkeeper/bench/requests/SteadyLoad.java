package io.slotkeeper.bench.requests;

import io.slotkeeper.bench.cluster.Polls;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Sends requests at a fixed rate, as users do, whether or not earlier ones have been answered. A request's latency counts from the time
 * at which it was due, so an outage cannot hide by holding up the senders.
 */
final class SteadyLoad implements AutoCloseable {
    /** Few enough for a connection pool of the default size to be the only queue. */
    private static final int THREADS = 16;

    private final LongConsumer request;
    private final long intervalNanos;
    private final long slowNanos;
    private final long startNanos = System.nanoTime();
    private final AtomicLong next = new AtomicLong();
    private final AtomicLong promptInARow = new AtomicLong();
    private final AtomicReference<Tally> tally = new AtomicReference<>(Tally.NONE);
    private final ExecutorService senders = Executors.newFixedThreadPool(THREADS);
    private volatile boolean closed;

    /** The requests that have failed, or have succeeded late. */
    record Tally(long failed, long delayed, long longestNanos) {
        static final Tally NONE = new Tally(0, 0, 0);

        Tally plus(Tally other) {
            return new Tally(
                    failed + other.failed, delayed + other.delayed, Math.max(longestNanos, other.longestNanos));
        }

        long affected() {
            return failed + delayed;
        }
    }

    /** Starts at once. {@code request} gets the number of the request, and throws if it fails. */
    SteadyLoad(int perSecond, Duration slow, LongConsumer request) {
        this.request = request;
        this.intervalNanos = TimeUnit.SECONDS.toNanos(1) / perSecond;
        this.slowNanos = slow.toNanos();
        for (int i = 0; i < THREADS; i++) {
            senders.execute(this::send);
        }
    }

    private void send() {
        while (!closed) {
            long number = next.getAndIncrement();
            long due = startNanos + number * intervalNanos;
            while (System.nanoTime() - due < 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            boolean succeeded = succeeds(number);
            long nanos = System.nanoTime() - due;
            Tally one = new Tally(succeeded ? 0 : 1, succeeded && nanos > slowNanos ? 1 : 0, nanos);
            tally.accumulateAndGet(one, Tally::plus);
            promptInARow.updateAndGet(count -> one.affected() > 0 ? 0 : count + 1);
        }
    }

    private boolean succeeds(long number) {
        try {
            request.accept(number);
            return true;
        } catch (JedisException counted) {
            return false;
        }
    }

    /** Waits until that many further requests in a row have succeeded promptly, and returns the tally since the last call. */
    Tally awaitPrompt(int count) {
        promptInARow.set(0);
        Polls.until(
                () -> promptInARow.get() < count ? Optional.of("requests fail or are slow") : Optional.empty(),
                "the client",
                Duration.ofMinutes(2));
        return tally.getAndSet(Tally.NONE);
    }

    @Override
    public void close() {
        closed = true;
        senders.shutdownNow();
    }
}
