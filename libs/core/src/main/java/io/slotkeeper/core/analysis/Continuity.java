package io.slotkeeper.core.analysis;

/** What this coordinator's own probes show about a node since the last heartbeat of its agent. */
public enum Continuity {
    /** The node reports the same run id. */
    SAME_PROCESS,
    /** The node reports another run id. */
    RESTARTED,
    /** The node does not disclose its run id, and a probe went unanswered. */
    INTERRUPTED,
    UNKNOWN
}
