package io.slotkeeper.core.detect;

/**
 * What the operating system shows about a server to which its agent has no connection. A failed connection attempt is
 * no evidence, because a firewall can refuse or drop it.
 */
public enum ProcessEvidence {
    /** The process is running, or something listens on its port. */
    ALIVE,
    /** The process has exited, or nothing listens on its port. */
    EXITED,
    /** The agent cannot see the process or the port. */
    NONE;

    /** Combines two observations. Any sign of life wins. */
    public ProcessEvidence and(ProcessEvidence other) {
        return this == ALIVE || other == NONE ? this : other;
    }
}
