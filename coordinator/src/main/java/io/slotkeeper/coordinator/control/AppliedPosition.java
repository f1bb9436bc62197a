package io.slotkeeper.coordinator.control;

import io.vertx.core.Future;
import java.util.function.LongSupplier;

/**
 * Measures how far a coordinator has applied the log. The position is the sequence number of the next history event,
 * which is the same on all coordinators.
 */
record AppliedPosition(LongSupplier nextEntry, ElectionRetry retry) {
    long now() {
        return nextEntry.getAsLong();
    }

    /** Waits until this coordinator has reached the given position, or until a timeout of a few seconds. */
    Future<Long> await(long position) {
        return retry.run(() -> Future.succeededFuture(now()), reached -> reached < position);
    }
}
