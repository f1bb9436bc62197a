package io.slotkeeper.client.jedis;

import io.slotkeeper.client.SlotMap;
import io.slotkeeper.client.SlotMapSubscription;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import redis.clients.jedis.exceptions.JedisClusterOperationException;

/** The backoff and the retry timeout of one command. Not thread-safe. */
final class RetryWait {
    private static final long INITIAL_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long MAX_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final SlotMapSubscription slots;
    private final Duration retryTimeout;
    private final long startNanos = System.nanoTime();
    private long backoffNanos = INITIAL_BACKOFF_NANOS;

    RetryWait(SlotMapSubscription slots, Duration retryTimeout) {
        this.slots = slots;
        this.retryTimeout = retryTimeout;
    }

    /**
     * Waits for a newer map, but at most for the current backoff. A retry without a new map is useful, because only a
     * single connection may have failed, or the node may be back already.
     *
     * @param known the map with which the command failed
     * @param problem the text for the exception
     * @param failure the cause; may be null
     * @throws JedisClusterOperationException if the retry timeout has expired
     */
    void awaitNextMap(SlotMap known, String problem, Exception failure) {
        throwIfExpired(problem, failure);
        long left = retryTimeout.toNanos() - (System.nanoTime() - startNanos);
        Future<SlotMap> next = slots.after(known);
        try {
            next.get(Math.min(backoffNanos, left), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            if (backoffNanos == MAX_BACKOFF_NANOS) {
                slots.doubt();
            }
            backoffNanos = Math.min(2 * backoffNanos, MAX_BACKOFF_NANOS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new JedisClusterOperationException("interrupted while " + problem, e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("the future of the next slot map failed unexpectedly", e);
        } finally {
            next.cancel(false);
        }
    }

    /**
     * Raises the backoff because the primary is unavailable. The map with its successor ends the wait anyway, and
     * earlier attempts would only delay the reaction to that map.
     */
    void expectFailover() {
        if (slots.live()) {
            backoffNanos = Math.max(backoffNanos, MAX_BACKOFF_NANOS / 2);
        }
    }

    /** Throws if the retry timeout has expired. */
    void throwIfExpired(String problem, Exception failure) {
        if (System.nanoTime() - startNanos >= retryTimeout.toNanos()) {
            throw new JedisClusterOperationException(
                    problem + "; gave up after " + retryTimeout.toMillis() + " ms", failure);
        }
    }
}
