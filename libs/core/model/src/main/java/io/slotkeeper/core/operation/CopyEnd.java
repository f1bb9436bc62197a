package io.slotkeeper.core.operation;

import io.slotkeeper.core.protocol.ReplicationPosition;

/**
 * The target's replication position at the moment when it had all keys of a batch that was then cut over. Until the
 * source's leftover keys are deleted, this position distinguishes a key that the target has lost from a key that a
 * client has deleted there.
 *
 * @param operation the id of the operation
 * @param batch the batch number
 * @param epoch the epoch of the target shard at the handover
 * @param position the position under the target's newest replication id that is known to contain it;
 *     {@link ReplicationPosition#NOWHERE} once keys have been lost
 */
public record CopyEnd(long operation, int batch, long epoch, ReplicationPosition position) {
    /** Returns a copy with another position for the same moment. A recorded loss is final, and is never replaced. */
    public CopyEnd withPosition(ReplicationPosition next) {
        return position.equals(ReplicationPosition.NOWHERE) ? this : new CopyEnd(operation, batch, epoch, next);
    }

    boolean isOf(long id, int number) {
        return operation == id && batch == number;
    }
}
