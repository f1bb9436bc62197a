package io.slotkeeper.core.operation;

import java.util.Objects;

/**
 * The state of an operation, with the reason for it.
 *
 * @param state the state
 * @param code the stable reason code of the last state change
 * @param text a one-sentence explanation; may be empty
 */
public record OperationStatus(OperationState state, String code, String text) {
    /** The status of an operation that has completed all of its work. */
    public static final OperationStatus COMPLETE = new OperationStatus(OperationState.DONE, "OPERATION_DONE", "");

    public OperationStatus {
        Objects.requireNonNull(state);
        Objects.requireNonNull(code);
        Objects.requireNonNull(text);
    }
}
