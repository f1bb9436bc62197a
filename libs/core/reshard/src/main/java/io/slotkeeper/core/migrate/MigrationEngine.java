package io.slotkeeper.core.migrate;

import io.slotkeeper.core.operation.SlotBatch;
import java.util.Optional;

/**
 * Migrates one slot batch of the journal. The state of the batch selects the engine:
 *
 * <pre>
 * engine          states of the batch               implementation
 * bulk transfer   COPYING, DISCARDING; SWITCHED     {@link BulkCopyEngine}; {@link CutoverEngine}
 * key by key      OPEN, HANDED_OVER, TAKING_BACK    {@link KeyByKeyEngine}
 * </pre>
 *
 * <p>An engine holds only soft state. A new leader starts at the first step of the batch's state, so every command must be repeatable.
 */
interface MigrationEngine {
    SlotBatch batch();

    /** Returns whether this engine handles batches in the given state. */
    boolean handles(SlotBatch.State state);

    /** Updates the batch from the journal. Returns the engine that continues with it. */
    MigrationEngine update(SlotBatch current);

    /** Sends the next command or proposes the next record, if one is due. Moves keys only if {@code mayMove}. */
    void advance(boolean mayMove);

    boolean hasPendingCommand();

    /** Returns whether all nodes know the outcome, so that the batch can be closed. */
    default boolean isSettled() {
        return false;
    }

    /** Returns whether a record can roll the batch back now, because no client has been redirected to the target. */
    default boolean canRollBack() {
        return false;
    }

    /**
     * Returns whether no key has been migrated key by key, although the batch's state in the journal allows for that.
     */
    default boolean hasNoKeysMoved() {
        return false;
    }

    /** Returns whether writes on both shards are paused for the change of owner, or are about to be. */
    default boolean isHandingOver() {
        return false;
    }

    /** Returns whether an abort has to migrate the remaining keys, because some keys may exist only on the target. */
    default boolean finishesOnAbort() {
        return false;
    }

    /** Returns the number of keys that this leader has seen arrive. */
    long movedKeys();

    /** Returns the size of those keys in bytes. */
    long movedBytes();

    /** Returns what the batch is waiting for, as a clause; empty if nothing blocks it. */
    String waitReason();

    /** Returns and clears the last problem that a retry cannot solve. */
    Optional<MigrationFailure> takeFailure();
}
