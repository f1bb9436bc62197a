package io.slotkeeper.core.operation;

import io.slotkeeper.core.map.Labeled;

/** The lifecycle state of an operation. The names are stored in log records. */
public enum OperationState implements Labeled {
    /** The operation waits for an earlier operation to end. */
    QUEUED(false),
    /** The operation is in progress. */
    RUNNING(false),
    /** The operator has paused the operation, or it has hit a problem that the operator must resolve. */
    PAUSED(false),
    /** The operation finishes or rolls back its open work, and starts nothing new. */
    ABORTING(false),
    /** The operation has completed. */
    DONE(true),
    /** The operation was aborted. Work that had already completed is kept. */
    ABORTED(true);

    private final boolean ended;

    OperationState(boolean ended) {
        this.ended = ended;
    }

    /** Returns whether this state is final. */
    public boolean ended() {
        return ended;
    }
}
