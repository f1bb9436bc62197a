package io.slotkeeper.transfer.storage;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Reports storage steps that make no progress, and ends a command when one reaches the timeout. A write to a socket or to a
 * hung mount cannot be interrupted, so the work runs on another thread, which is then abandoned. Thread-safe.
 */
public final class Watchdog {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration NOTICE_INTERVAL = Duration.ofSeconds(10);

    private final Duration timeout;
    private final Consumer<String> listener;
    private final Set<Wait> waits = ConcurrentHashMap.newKeySet();
    private long lastNoticeNanos = System.nanoTime() - NOTICE_INTERVAL.toNanos();

    /**
     * A step that may block.
     *
     * @param <T> its result
     */
    public interface Step<T> {
        T run() throws IOException;
    }

    /** A step that may block and has no result. */
    public interface Action {
        void run() throws IOException;
    }

    /** A running step. */
    final class Wait implements AutoCloseable {
        private final String subject;
        private volatile long progressNanos = System.nanoTime();

        private Wait(String subject) {
            this.subject = subject;
        }

        void onProgress() {
            progressNanos = System.nanoTime();
        }

        Duration idle() {
            return Duration.ofNanos(System.nanoTime() - progressNanos);
        }

        @Override
        public void close() {
            waits.remove(this);
        }
    }

    Watchdog(Duration timeout, Consumer<String> listener) {
        this.timeout = timeout;
        this.listener = listener;
    }

    /** Runs a command's work. Throws if one of the steps that it passes to this watchdog reaches the timeout. */
    public <T> T supervise(Step<T> work) throws IOException {
        Future<T> result = start(work);
        while (!await(result)) {
            Optional<Wait> stalled =
                    longest().filter(wait -> wait.idle().compareTo(NOTICE_INTERVAL) >= 0 || isOver(wait));
            if (stalled.isPresent()) {
                String problem = stalled.get().subject + " has not responded for "
                        + stalled.get().idle().toSeconds() + " s";
                if (isOver(stalled.get())) {
                    result.cancel(true);
                    throw new IOException(problem);
                }
                notice("Waiting for the storage: " + problem + ". The timeout is " + timeout.toSeconds() + " s.");
            }
        }
        return resultOf(result);
    }

    private boolean isOver(Wait wait) {
        return wait.idle().compareTo(timeout) > 0;
    }

    /** Runs a step on this thread, and watches it. */
    public <T> T call(Object subject, Step<T> step) throws IOException {
        Wait wait = begin(subject);
        try (wait) {
            return step.run();
        }
    }

    /** Like {@link #call}, without a result. */
    public void run(Object subject, Action action) throws IOException {
        Wait wait = begin(subject);
        try (wait) {
            action.run();
        }
    }

    Wait begin(Object subject) {
        Wait wait = new Wait(subject.toString());
        waits.add(wait);
        return wait;
    }

    /** Returns for how long the slowest running step has made no progress. */
    Duration longestIdle() {
        return longest().map(Wait::idle).orElse(Duration.ZERO);
    }

    private Optional<Wait> longest() {
        return waits.stream().min(Comparator.comparingLong(wait -> wait.progressNanos));
    }

    /** Reports a delay, unless another one has just been reported. All shards meet the same outage. */
    synchronized void notice(String text) {
        if (System.nanoTime() - lastNoticeNanos >= NOTICE_INTERVAL.toNanos()) {
            lastNoticeNanos = System.nanoTime();
            listener.accept(text);
        }
    }

    /** Starts a step on a thread that does not keep the process alive. */
    static <T> Future<T> start(Step<T> step) {
        FutureTask<T> task = new FutureTask<>(step::run);
        Thread.ofPlatform().name("storage").daemon().start(task);
        return task;
    }

    /** Waits a moment for a step, and returns whether it has ended. An interrupt cancels it. */
    static boolean await(Future<?> step) throws InterruptedIOException {
        try {
            step.get(POLL.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException | ExecutionException e) {
            return step.isDone();
        } catch (InterruptedException e) {
            step.cancel(true);
            throw interrupted();
        }
    }

    /** Waits for a step, and returns its result or throws its failure. */
    static <T> T resultOf(Future<T> step) throws IOException {
        try {
            return step.get();
        } catch (InterruptedException e) {
            throw interrupted();
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case IOException failure -> throw failure;
                case Error error -> throw error;
                default -> throw (RuntimeException) e.getCause();
            }
        }
    }

    /** Restores the thread's interrupt status, and returns the exception to throw. */
    static InterruptedIOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("the transfer was interrupted");
    }
}
