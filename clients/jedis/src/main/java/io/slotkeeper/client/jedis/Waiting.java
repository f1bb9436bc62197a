package io.slotkeeper.client.jedis;

import io.slotkeeper.client.SlotMap;
import io.slotkeeper.client.SlotMapSubscription;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import redis.clients.jedis.exceptions.JedisClusterOperationException;

/** The patience of one command: waits for maps until it is used up. Used by one thread. */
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
     * Waits for a newer map, or for a moment: what failed may have been a single connection, or a node that is back already.
     *
     * @param known by which the command failed
     * @param problem for the exception
     * @param failure may be null
     * @throws JedisClusterOperationException if there is no patience left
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
            throw new IllegalStateException("a promise of the next map is never broken", e);
        } finally {
            next.cancel(false);
        }
    }

    /** The primary is away. The map that replaces it ends the next wait, and attempts until then only take time from it. */
    void expectFailover() {
        if (slots.live()) {
            pause = Math.max(pause, LONGEST_PAUSE / 2);
        }
    }

    /** Throws if there is no patience left. */
    void check(String problem, Exception failure) {
        if (System.nanoTime() - begun >= patience.toNanos()) {
            throw new JedisClusterOperationException(
                    problem + ", and did not change for " + patience.toMillis() + " ms", failure);
        }
    }
}
