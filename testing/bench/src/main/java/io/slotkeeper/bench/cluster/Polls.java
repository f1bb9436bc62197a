package io.slotkeeper.bench.cluster;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Polls until a condition holds. */
public final class Polls {
    private static final Duration POLL = Duration.ofMillis(50);

    private Polls() {}

    /**
     * Blocks until the supplier reports no problem.
     *
     * @param problem returns a clause that describes the remaining problem, or empty if there is none. It is called
     *     only about every 50 ms, because it may open connections, whose ports stay in use for a minute
     * @param subject the subject of the failure message, for example {@code native 1000 ms}
     * @throws BenchFailure with the last problem, on timeout or if the thread is interrupted
     */
    public static void until(Supplier<Optional<String>> problem, String subject, Duration timeout) {
        until(problem, subject, timeout, POLL);
    }

    /** Blocks until the supplier reports no problem, with a custom poll interval. */
    public static void until(Supplier<Optional<String>> problem, String subject, Duration timeout, Duration poll) {
        long deadline = System.nanoTime() + timeout.toNanos();
        for (Optional<String> now = problem.get(); now.isPresent(); now = problem.get()) {
            if (System.nanoTime() - deadline > 0) {
                throw new BenchFailure(subject + ": timed out after " + timeout.toSeconds() + " s: " + now.get() + ".");
            }
            if (Thread.currentThread().isInterrupted()) {
                throw new BenchFailure(subject + ": interrupted while waiting: " + now.get() + ".");
            }
            LockSupport.parkNanos(poll.toNanos());
        }
    }

    /**
     * Sleeps while a benchmark observes what happens.
     *
     * @throws BenchFailure if the thread is interrupted
     */
    public static void pause(Duration time) {
        try {
            TimeUnit.NANOSECONDS.sleep(time.toNanos());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BenchFailure("Interrupted.", e);
        }
    }
}
