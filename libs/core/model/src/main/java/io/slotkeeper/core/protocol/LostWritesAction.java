package io.slotkeeper.core.protocol;

/** What the operator does with saved {@link LostWrites}. The names are part of the agent protocol. */
public enum LostWritesAction {
    /** Returns a part of the file in Base64; nothing at its end. */
    READ,
    /** Ends the notice, and keeps the file. */
    REVIEW,
    DISCARD
}
