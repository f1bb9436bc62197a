package io.slotkeeper.transfer.node;

import io.slotkeeper.transfer.storage.Watchdog.Step;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Tracks what the threads of a transfer wait for, because a blocked thread cannot report that itself. Thread-safe. */
public final class Waits {
    private static final ScheduledExecutorService TIMER = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("waits").daemon().factory());

    private final Set<Wait> active = ConcurrentHashMap.newKeySet();

    /** One wait. End it in a {@code finally} block. */
    public final class Wait {
        private final long sinceNanos = System.nanoTime();
        private volatile String subject;

        private Wait(String subject) {
            this.subject = subject;
        }

        /** Ends the wait. Further calls have no effect. */
        public void end() {
            active.remove(this);
        }
    }

    /** A retry loop. It counts as a wait from its first failure until it is closed. Used by one thread. */
    public final class Retries implements AutoCloseable {
        private final Object peer;
        private final Wait wait = new Wait("");

        private Retries(Object peer) {
            this.peer = peer;
        }

        /** Records the error of the last attempt. */
        public void onFailure(String error) {
            wait.subject = peer + ", and retrying after this error: " + error;
            active.add(wait);
        }

        @Override
        public void close() {
            wait.end();
        }
    }

    /** Returns the tracker for a loop that retries requests to a node, a cluster or a group. */
    public Retries retries(Object peer) {
        return new Retries(peer);
    }

    /**
     * Begins a wait.
     *
     * @param subject the words that follow "Waiting for"
     */
    public Wait begin(String subject) {
        Wait wait = new Wait(subject);
        active.add(wait);
        return wait;
    }

    /** Runs a step as a wait for the subject. */
    public <T> T during(String subject, Step<T> step) throws IOException {
        Wait wait = begin(subject);
        try {
            return step.run();
        } finally {
            wait.end();
        }
    }

    /** Reports, once per interval, the waits that have lasted at least that long. Cancel the result to stop. */
    public Future<?> reportEvery(Duration interval, Consumer<String> listener) {
        long nanos = interval.toNanos();
        return TIMER.scheduleWithFixedDelay(() -> report(nanos, listener), nanos, nanos, TimeUnit.NANOSECONDS);
    }

    private void report(long minNanos, Consumer<String> listener) {
        Map<String, Long> longest = new TreeMap<>();
        active.forEach(wait -> longest.merge(wait.subject, System.nanoTime() - wait.sinceNanos, Math::max));
        longest.forEach((subject, nanos) -> {
            if (nanos >= minNanos) {
                listener.accept(
                        "Waiting for " + subject + " (" + TimeUnit.NANOSECONDS.toSeconds(nanos) + " s so far).");
            }
        });
    }
}
