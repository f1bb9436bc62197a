package io.slotkeeper.core.operation;

import io.slotkeeper.core.map.SlotMove;
import java.util.Objects;

/**
 * A batch of slots that migrate together. From {@link State#OPEN} on, a node may have the slots in the IMPORTING or
 * MIGRATING state. A closed batch is removed from the journal.
 *
 * @param number the batch number within the operation, starting at 1
 * @param move the slots, the source and the target
 * @param state the progress of the batch
 */
public record SlotBatch(int number, SlotMove move, State state) {
    /** The progress of a batch. The names are stored in log records. */
    public enum State {
        /**
         * The source owns the slots. The migration method is not chosen yet, or the keys are being moved one by one.
         */
        OPEN,
        /** The batch is being rolled back before any key has moved. The source owns the slots. */
        TAKING_BACK,
        /** The target owns the slots and has all of their keys. The nodes have yet to learn the new owner. */
        HANDED_OVER,
        /** The source owns the slots and serves all of their keys. The keys on the target are only copies. */
        COPYING,
        /**
         * The cutover is committed: the target owns the slots and has all of their keys. The nodes have yet to learn
         * the new owner, and the source holds leftover keys.
         */
        SWITCHED,
        /**
         * The copy is being rolled back. The source keeps the slots, and the copies on the target have yet to be
         * deleted.
         */
        DISCARDING,
        /**
         * Stored by releases up to 0.4.0, which could leave the migration to the servers. Such a batch is rolled back. If the
         * servers complete the migration, the slot map follows them.
         */
        ATOMIC;

        /** Returns whether the keys are copied while the source serves them, instead of being moved one by one. */
        public boolean isCopy() {
            return this == COPYING || this == SWITCHED || this == DISCARDING;
        }

        /** Returns whether the batch is being rolled back, so that the source keeps the slots. */
        public boolean isRolledBack() {
            return this == TAKING_BACK || this == DISCARDING;
        }

        /** Returns whether the owner of the slots is final. */
        public boolean canClose() {
            return !canRollBack();
        }

        /** Returns whether the batch can still be rolled back. */
        public boolean canRollBack() {
            return this == OPEN || this == COPYING || this == ATOMIC;
        }
    }

    public SlotBatch {
        Objects.requireNonNull(move);
        Objects.requireNonNull(state);
    }

    /** Returns whether the slot map lists these slots as migrating. */
    public boolean isOpen() {
        return state != State.HANDED_OVER && state != State.SWITCHED;
    }
}
