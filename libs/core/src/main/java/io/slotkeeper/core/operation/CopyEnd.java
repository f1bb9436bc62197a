package io.slotkeeper.core.operation;

import io.slotkeeper.core.protocol.HistoryPoint;

/**
 * The target's replication position at the moment when it had all keys of a batch that was then cut over. Until the
 * source's leftover keys are deleted, this position distinguishes a key that the target has lost from a key that a
 * client has deleted there.
 *
 * @param operation the id of the operation
 * @param window the batch number
 * @param epoch the epoch of the target shard at the handover
 * @param place the position under the target's newest replication id that is known to contain it;
 *     {@link HistoryPoint#NOWHERE} once keys have been lost
 */
public record CopyEnd(long operation, int window, long epoch, HistoryPoint place) {
    /** Returns a copy with another position for the same moment. A recorded loss is final, and is never replaced. */
    public CopyEnd at(HistoryPoint next) {
        return place.equals(HistoryPoint.NOWHERE) ? this : new CopyEnd(operation, window, epoch, next);
    }

    boolean isOf(long id, int number) {
        return operation == id && window == number;
    }
}
