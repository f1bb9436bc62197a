package io.slotkeeper.core.raftlog;

/** Whether a promotion is planned. The names are stored in log records. */
public enum ElectionKind {
    /** An unplanned promotion: the old primary is down or fenced. */
    FAILOVER,
    /** A planned promotion, which loses no acknowledged write. */
    SWITCHOVER
}
