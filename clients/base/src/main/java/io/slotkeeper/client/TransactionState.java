package io.slotkeeper.client;

import java.util.Locale;

/**
 * Whether a connection is inside {@code MULTI}, where {@code WAIT} does not wait. For adapters; applications do not need
 * this class.
 */
public enum TransactionState {
    NONE,
    ONLY_READS,
    WITH_WRITES;

    /** Returns whether a command may change data when it is sent in this state. A queued command does so at {@code EXEC}. */
    public boolean writes(String command) {
        return command.equalsIgnoreCase("EXEC") ? this == WITH_WRITES : this == NONE && CommandNames.isWrite(command);
    }

    /** Returns the state after a command has been sent. */
    public TransactionState after(String command) {
        return switch (command.toUpperCase(Locale.ROOT)) {
            case "MULTI" -> this == NONE ? ONLY_READS : this;
            case "EXEC", "DISCARD", "RESET" -> NONE;
            default -> this != NONE && CommandNames.isWrite(command) ? WITH_WRITES : this;
        };
    }
}
