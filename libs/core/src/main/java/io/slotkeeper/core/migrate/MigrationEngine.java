package io.slotkeeper.core.migrate;

import io.slotkeeper.core.operation.MoveWindow;
import java.util.Optional;

/**
 * Migrates one slot batch of the journal. The state of the batch selects the engine:
 *
 * <pre>
 * engine          states of the batch               implementation
 * bulk transfer   COPYING, DISCARDING; SWITCHED     {@link CopyRun}; {@link CutoverRun}
 * key by key      OPEN, HANDED_OVER, TAKING_BACK    {@link MigrateRun}
 * server-side     ATOMIC                            {@link AtomicRun}
 * </pre>
 *
 * <p>An engine holds only soft state. A new leader starts at the first step of the batch's state, so every command must be repeatable.
 */
interface MigrationEngine {
    MoveWindow window();

    /** Whether this engine handles batches in that state. */
    boolean handles(MoveWindow.State state);

    /** Takes in the batch as the journal has it now. Returns the engine that continues with it. */
    MigrationEngine follow(MoveWindow current);

    /** Sends the next command or proposes the next record, if one is due. Moves keys only if {@code mayMove}. */
    void advance(boolean mayMove);

    boolean hasPendingCommand();

    /** Whether all nodes know the outcome, so that the batch can be closed. */
    default boolean isSettled() {
        return false;
    }

    /** Whether a record can roll the batch back now, because no client has been redirected to the target. */
    default boolean isUntouched() {
        return false;
    }

    /** Whether the journal allows for keys that have moved one by one, although none has. */
    default boolean isUnmarked() {
        return false;
    }

    /** Whether writes of both shards are paused for the change of owner, or are about to be. */
    default boolean isHandingOver() {
        return false;
    }

    /** Whether an abort has to move the remaining keys, because some may exist only on the target. */
    default boolean finishesOnAbort() {
        return false;
    }

    /** The number of keys that this leader has seen arrive. */
    long moved();

    /** The size of those keys in bytes. */
    long bytes();

    /** What blocks the batch; empty if nothing does. */
    String trouble();

    /** Returns and clears the last problem that a retry cannot solve. */
    Optional<MigrationFailure> takeFailure();
}
