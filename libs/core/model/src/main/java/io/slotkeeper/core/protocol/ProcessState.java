package io.slotkeeper.core.protocol;

/** The state of a server process, as its agent observes it. The names are part of the agent protocol. */
public enum ProcessState {
    /** The agent has no connection to the process, and does not know yet whether it is running. */
    UNKNOWN,
    /** The process responds. */
    UP,
    /** The process responds, but is still loading its data set. */
    LOADING,
    /**
     * The process has exited or is exiting, and no other listens on its port. The operating system shows that; a refused
     * connection does not (see {@link ContactLoss}).
     */
    GONE,
    /** The process does not respond to its agent, and the agent cannot see what it is doing. */
    SILENT,
    /** The process does not respond, but is working, for example on a long script, or is sleeping deliberately. */
    BUSY,
    /**
     * The process does not respond. It is stopped, is stuck in the kernel, or has been unresponsive for a very long
     * time.
     */
    HUNG
}
