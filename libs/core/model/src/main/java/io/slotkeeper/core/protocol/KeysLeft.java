package io.slotkeeper.core.protocol;

/**
 * The error with which an agent reports that its node cannot give up a slot, because the node still holds keys of that
 * slot.
 */
public final class KeysLeft {
    /** The prefix of the error text. */
    public static final String CODE = "KEYS_LEFT";

    private KeysLeft() {}

    /** Returns the full error text. */
    public static String message(int slot) {
        return CODE + ": the node holds keys of slot " + slot;
    }
}
