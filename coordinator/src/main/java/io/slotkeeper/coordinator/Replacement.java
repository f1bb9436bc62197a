package io.slotkeeper.coordinator;

/** Specifies when a coordinator with an empty data directory replaces the group member that has the same ID. */
public enum Replacement {
    /** Never replace the member: an empty directory may just be the wrong directory. */
    NEVER,
    /**
     * Replace the member at this start. The coordinator refuses to start if its directory holds a log, so that the flag
     * is not left on by mistake.
     */
    ONCE,
    /**
     * Replace the member at every start with an empty directory. This suits volumes that either return intact or are
     * lost permanently.
     */
    WHEN_EMPTY
}
