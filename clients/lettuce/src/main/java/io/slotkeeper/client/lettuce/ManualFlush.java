package io.slotkeeper.client.lettuce;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Ensures that a command is sent once the application has flushed it. Thread-safe.
 *
 * <p>While auto-flush is off, Lettuce puts a command back into a node's buffer when the command is redirected or
 * retried. It also ignores a flush for a node that is not connected. The application waits for its replies before it
 * flushes again, so such a command would never be sent. Lettuce reports none of these cases, so this class checks the
 * flushed commands periodically until they are done.
 */
final class ManualFlush {
    private static final long CHECK_INTERVAL_MILLIS = 10;

    private final BooleanSupplier closed;
    private final Runnable flush;
    private final ScheduledExecutorService executor;
    private final Deque<RetryingCommand<?, ?, ?>> unflushed = new ArrayDeque<>();

    /** A check is scheduled whenever this list is not empty. */
    private final List<RetryingCommand<?, ?, ?>> flushed = new ArrayList<>();

    ManualFlush(BooleanSupplier closed, Runnable flush, ScheduledExecutorService executor) {
        this.closed = closed;
        this.flush = flush;
        this.executor = executor;
    }

    /** Records a command that was issued while auto-flush is off. */
    synchronized void onBuffered(RetryingCommand<?, ?, ?> command) {
        // Commands without a key complete without a flush.
        while (!unflushed.isEmpty() && unflushed.peek().isFinished()) {
            unflushed.remove();
        }
        unflushed.add(command);
    }

    /** Records that the application has flushed the connection. */
    synchronized void onFlushed() {
        if (flushed.isEmpty() && !unflushed.isEmpty()) {
            scheduleCheck();
        }
        flushed.addAll(unflushed);
        unflushed.clear();
    }

    private void check() {
        if (!closed.getAsBoolean() && hasUnsentCommands()) {
            flush.run();
        }
    }

    private synchronized boolean hasUnsentCommands() {
        flushed.removeIf(RetryingCommand::isFinished);
        if (!flushed.isEmpty()) {
            scheduleCheck();
        }
        return !flushed.stream().allMatch(RetryingCommand::isInFlight);
    }

    private void scheduleCheck() {
        Future<?> _ = executor.schedule(this::check, CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }
}
