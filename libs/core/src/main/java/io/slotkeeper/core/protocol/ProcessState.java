package io.slotkeeper.core.protocol;

/** The state of a server process, as its agent observes it. The names are part of the agent protocol. */
public enum ProcessState {
    /** The agent has not reached the process yet, and does not know why. */
    UNKNOWN,
    /** The process responds. */
    UP,
    /** The process responds, but is still loading its data set. */
    LOADING,
    /**
     * The process is down: its address refuses connections, or the kernel is still tearing the process down. No writes
     * are accepted at that address.
     */
    GONE,
    /** The process accepts connections but does not respond, and the agent cannot see what it is doing. */
    SILENT,
    /** The process does not respond, but is working, for example on a long script, or is sleeping deliberately. */
    BUSY,
    /**
     * The process does not respond. It is stopped, is stuck in the kernel, or has been unresponsive for a very long
     * time.
     */
    HUNG
}
