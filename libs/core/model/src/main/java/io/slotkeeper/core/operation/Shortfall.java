package io.slotkeeper.core.operation;

import java.util.Arrays;

/**
 * The work that an operation in the state {@code done} has left unfinished. The names are stable reason codes. The
 * first constant that applies is used.
 */
public enum Shortfall {
    /** A removed node still has keys, functions or data files, or could not be reset. */
    NODE_NOT_RETIRED,
    /** Some nodes have not met the new nodes, have not forgotten the removed ones, or disagree about slot owners. */
    NODES_DISAGREE,
    /** A removed node is down, and is emptied when it comes back. Or a node that has joined a group cannot sync yet. */
    NODE_UNREACHABLE,
    /** Slots with big keys were skipped, as requested. */
    SLOTS_SKIPPED;

    /** Returns whether a reason code means that the operator has to finish the work. */
    public static boolean isFailure(String code) {
        return code.equals(NODE_NOT_RETIRED.name()) || code.equals(NODES_DISAGREE.name());
    }

    /** Returns whether a reason code is one of these constants. */
    public static boolean isShortfall(String code) {
        return Arrays.stream(values()).anyMatch(shortfall -> shortfall.name().equals(code));
    }

    /** Returns the final status of an operation, with a sentence that describes the unfinished work. */
    public OperationStatus status(String text) {
        return new OperationStatus(OperationState.DONE, name(), text);
    }
}
