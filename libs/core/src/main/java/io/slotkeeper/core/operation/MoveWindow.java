package io.slotkeeper.core.operation;

import io.slotkeeper.core.map.SlotMove;
import java.util.Objects;

/**
 * A few slots that move together. From {@link State#OPEN} on a node may hold marks for them; once closed the window leaves
 * the journal.
 *
 * @param number 1, 2, … within the operation
 * @param move which slots, and between which shards
 * @param state how far it is
 */
public record MoveWindow(int number, SlotMove move, State state) {
    /** How far a window is. The names are part of the encoding of records. */
    public enum State {
        /** The source owns the slots. Whether their keys are copied or moved one by one is still open, or the latter. */
        OPEN,
        /** The source owns the slots and takes them back: no key has been moved. */
        TAKING_BACK,
        /** The target owns the slots and has all of their keys; nodes have yet to learn of it. */
        HANDED_OVER,
        /** The source owns the slots and serves all of their keys; what the target holds of them are copies. */
        COPYING,
        /** The target owns the slots and has all of their keys; nodes have yet to learn of it, and the source holds copies. */
        SWITCHED,
        /** The source owns the slots and keeps them; the target's copies have yet to go. */
        DISCARDING,
        /**
         * The nodes move the slots by themselves, and the target takes them when it has their keys. Until it has said whether it did,
         * neither of the two primaries is replaced.
         */
        ATOMIC;

        /** Whether keys are copied while the source serves them; else they are moved one by one. */
        public boolean isCopy() {
            return this == COPYING || this == SWITCHED || this == DISCARDING;
        }

        /** Whether the source keeps the slots. */
        public boolean isTakenBack() {
            return this == TAKING_BACK || this == DISCARDING;
        }

        /** Whether the owner of the slots will not change any more. */
        public boolean mayClose() {
            return !mayTurnBack();
        }

        /** Whether the window can still be taken back. */
        public boolean mayTurnBack() {
            return this == OPEN || this == COPYING || this == ATOMIC;
        }
    }

    public MoveWindow {
        Objects.requireNonNull(move);
        Objects.requireNonNull(state);
    }

    public MoveWindow withState(State next) {
        return new MoveWindow(number, move, next);
    }

    /** Whether the slots are marked as on their way in the slot map. */
    public boolean isOpen() {
        return state != State.HANDED_OVER && state != State.SWITCHED;
    }
}
