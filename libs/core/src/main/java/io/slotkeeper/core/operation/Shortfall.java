package io.slotkeeper.core.operation;

import java.util.Arrays;

/** What an operation in the state {@code done} has left undone. The names are stable reason codes; the first constant that applies is used. */
public enum Shortfall {
    /** A removed node still has keys, functions or data files, or could not be reset. */
    NODE_NOT_RETIRED(true),
    /** Some nodes have not met the new nodes, have not forgotten the removed ones, or disagree about slot owners. */
    NODES_DISAGREE(true),
    /** A removed node is down. It is emptied when it comes back. */
    NODE_UNREACHABLE(false),
    /** Slots with big keys have stayed where they were, as requested. */
    SLOTS_SKIPPED(false);

    private final boolean failure;

    Shortfall(boolean failure) {
        this.failure = failure;
    }

    /** Whether a reason code means that the operator has to finish the work. */
    public static boolean isFailure(String code) {
        return Arrays.stream(values())
                .anyMatch(shortfall -> shortfall.failure && shortfall.name().equals(code));
    }

    /** Whether a reason code is one of these. */
    public static boolean isShortfall(String code) {
        return Arrays.stream(values()).anyMatch(shortfall -> shortfall.name().equals(code));
    }

    /** The final status of an operation, with a sentence that says what is left. */
    public OperationStatus status(String text) {
        return new OperationStatus(OperationState.DONE, name(), text);
    }
}
