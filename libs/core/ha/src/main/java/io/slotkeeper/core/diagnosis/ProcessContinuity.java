package io.slotkeeper.core.diagnosis;

/** Whether a node has restarted since its agent's last heartbeat, according to this coordinator's own probes. */
public enum ProcessContinuity {
    /** The node reports the same run ID. */
    SAME_PROCESS,
    /** The node reports a different run ID. */
    RESTARTED,
    /** The node does not reveal its run ID, and a probe went unanswered. */
    INTERRUPTED,
    UNKNOWN
}
