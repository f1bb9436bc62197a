package io.slotkeeper.system;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;
import org.awaitility.pollinterval.PollInterval;
import redis.clients.jedis.exceptions.JedisException;

/** Waits for conditions, and describes the actual state on a timeout. */
final class Await {
    /** Backs off over time, because each poll takes CPU from the processes under test. */
    private static final PollInterval POLL = (count, previous) -> Duration.ofMillis(Math.min(150, 10 + 10L * count));

    private Await() {}

    /** Waits until the condition holds. The description is evaluated only on a timeout. */
    static void until(Duration timeout, Supplier<String> description, Callable<Boolean> condition) {
        try {
            Awaitility.await()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(POLL)
                    .atMost(timeout)
                    .until(condition);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError("Timed out after " + timeout + ": " + description.get(), e);
        }
    }

    /** Waits until the value is present, and returns it. */
    static <T> T value(Duration timeout, Supplier<String> description, Callable<Optional<T>> value) {
        AtomicReference<T> found = new AtomicReference<>();
        until(timeout, description, () -> {
            value.call().ifPresent(found::set);
            return found.get() != null;
        });
        return found.get();
    }

    /**
     * Waits until the assertions pass, and reports the last failure on a timeout. Jedis and HTTP errors count as failed
     * attempts.
     */
    static void asserted(Duration timeout, ThrowingRunnable assertions) {
        Awaitility.await()
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL)
                .atMost(timeout)
                .ignoreExceptionsMatching(e -> e instanceof JedisException || e instanceof CompletionException)
                .untilAsserted(assertions);
    }

    /** Checks repeatedly that the assertions pass for the whole duration. */
    static void throughout(Duration time, Runnable assertions) {
        long end = System.nanoTime() + time.toNanos();
        Awaitility.await()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(200))
                .atMost(time.plusSeconds(30))
                .until(() -> {
                    assertions.run();
                    return System.nanoTime() - end > 0;
                });
    }

    /** Sleeps until the given time has elapsed since a {@link System#nanoTime} value. */
    static void sleepUntilElapsed(long sinceNanos, Duration time) {
        long end = sinceNanos + time.toNanos();
        for (long left = end - System.nanoTime(); left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }
}
