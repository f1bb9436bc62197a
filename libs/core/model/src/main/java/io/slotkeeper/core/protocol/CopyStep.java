package io.slotkeeper.core.protocol;

/** The step that a command to copy slots requests. The names are part of the agent protocol. */
public enum CopyStep {
    /** Starts the copy from scratch, regardless of earlier progress. */
    BEGIN,
    /** Continues the current copy. Refused if the agent has no such copy, for example after it has restarted. */
    GO_ON,
    /** Pauses client writes and copies the remaining keys. Writes resume if this step fails or takes too long. */
    FINISH,
    /**
     * Cancels the copy, resumes writes that were paused for it, and closes the slots if they are open. Succeeds if
     * there is no copy.
     */
    STOP
}
