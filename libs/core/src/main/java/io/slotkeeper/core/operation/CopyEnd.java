package io.slotkeeper.core.operation;

import io.slotkeeper.core.protocol.HistoryPoint;

/**
 * When the target of a switched window had all keys. Until the source's copies are deleted, that tells a key which the target has lost from
 * one which a client has deleted there.
 *
 * @param operation whose window it is
 * @param window number of the window
 * @param epoch of the target's shard at the handover
 * @param place in the newest history of the target that is known to hold it; {@link HistoryPoint#NOWHERE} once keys are lost
 */
public record CopyEnd(long operation, int window, long epoch, HistoryPoint place) {
    /** The same moment by another place. A loss is final. */
    public CopyEnd at(HistoryPoint next) {
        return place.equals(HistoryPoint.NOWHERE) ? this : new CopyEnd(operation, window, epoch, next);
    }

    boolean isOf(long id, int number) {
        return operation == id && window == number;
    }
}
