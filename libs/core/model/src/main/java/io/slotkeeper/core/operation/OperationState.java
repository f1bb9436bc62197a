package io.slotkeeper.core.operation;

import io.slotkeeper.core.map.Labeled;

/** The lifecycle state of an operation. The names are stored in log records. */
public enum OperationState implements Labeled {
    /** The operation waits for an earlier operation to end. */
    QUEUED,
    /** The operation is in progress. */
    RUNNING,
    /** The operator has paused the operation, or it has hit a problem that the operator must resolve. */
    PAUSED,
    /** The operation finishes or rolls back its open work, and starts nothing new. */
    ABORTING,
    /** The operation has completed. */
    DONE,
    /** The operation was aborted. Work that had already completed is kept. */
    ABORTED;

    /** Returns whether this state is final. */
    public boolean ended() {
        return this == DONE || this == ABORTED;
    }
}
