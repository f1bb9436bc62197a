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
final class Waiting {
    private static final long FIRST_PAUSE = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long LONGEST_PAUSE = TimeUnit.MILLISECONDS.toNanos(100);

    private final SlotMapSubscription slots;
    private final Duration patience;
    private final long begun = System.nanoTime();
    private long pause = FIRST_PAUSE;

    Waiting(SlotMapSubscription slots, Duration patience) {
        this.slots = slots;
        this.patience = patience;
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
    void forNext(SlotMap known, String problem, Exception failure) {
        check(problem, failure);
        long left = patience.toNanos() - (System.nanoTime() - begun);
        Future<SlotMap> next = slots.after(known);
        try {
            next.get(Math.min(pause, left), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            if (pause == LONGEST_PAUSE) {
                slots.doubt();
            }
            pause = Math.min(2 * pause, LONGEST_PAUSE);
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
            pause = Math.max(pause, LONGEST_PAUSE / 2);
        }
    }

    /** Throws if the retry timeout has expired. */
    void check(String problem, Exception failure) {
        if (System.nanoTime() - begun >= patience.toNanos()) {
            throw new JedisClusterOperationException(
                    problem + "; gave up after " + patience.toMillis() + " ms", failure);
        }
    }
}
