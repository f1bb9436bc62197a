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
    private final LongConsumer served;

    /**
     * Starts tracking one change.
     *
     * @param groups the number of groups; with 0, the callback runs immediately
     * @param served receives the elapsed nanoseconds, on the event loop of the last group
     */
    Publication(int groups, long startNanos, LongConsumer served) {
        this.groupsLeft = new AtomicInteger(groups);
        this.startNanos = startNanos;
        this.served = served;
        if (groups == 0) {
            served.accept(System.nanoTime() - startNanos);
        }
    }

    void groupServed() {
        if (groupsLeft.decrementAndGet() == 0) {
            served.accept(System.nanoTime() - startNanos);
        }
    }
}
