package io.slotkeeper.coordinator.publish;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;

/**
 * Counts the subscriber groups that still have to send a change, and reports the elapsed time when the last group has
 * finished.
 */
final class Publication {
    private final AtomicInteger groupsLeft;
    private final long startNanos;
    private final LongConsumer onComplete;

    /**
     * Starts tracking one change.
     *
     * @param groups the number of groups; with 0, the callback runs immediately
     * @param onComplete receives the elapsed nanoseconds, on the event loop of the last group
     */
    Publication(int groups, long startNanos, LongConsumer onComplete) {
        this.groupsLeft = new AtomicInteger(groups);
        this.startNanos = startNanos;
        this.onComplete = onComplete;
        if (groups == 0) {
            onComplete.accept(System.nanoTime() - startNanos);
        }
    }

    void groupServed() {
        if (groupsLeft.decrementAndGet() == 0) {
            onComplete.accept(System.nanoTime() - startNanos);
        }
    }
}
