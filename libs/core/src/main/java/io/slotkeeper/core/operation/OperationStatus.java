package io.slotkeeper.core.operation;

import java.util.Objects;

/**
 * What an operation is going through, and why.
 *
 * @param state the state
 * @param code stable reason code of the last change of state
 * @param text the reason in one sentence, empty when there is nothing to say
 */
public record OperationStatus(OperationState state, String code, String text) {
    /** The operation has done all that it was to do. */
    public static final OperationStatus COMPLETE = new OperationStatus(OperationState.DONE, "OPERATION_DONE", "");

    public OperationStatus {
        Objects.requireNonNull(state);
        Objects.requireNonNull(code);
        Objects.requireNonNull(text);
    }
}
