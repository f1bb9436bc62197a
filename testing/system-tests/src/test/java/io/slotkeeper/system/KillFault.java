package io.slotkeeper.system;

/** What happens to a shard with two replicas around the kill of its primary. {@link KillInjector} injects it. */
enum KillFault {
    /** One replica is disconnected. The primary and the other replica then die together. */
    DOUBLE_FAILURE_WITH_LAG,
    /** Only the primary dies. */
    CRASH,
    /** A replica is disconnected, and its agent is frozen. */
    SILENT_REPLICA,
    /** The primary restarts at once from an older RDB. */
    OLD_DISK,
    /** One replica or both run a long read script. */
    SLOW_SCRIPT,
    /** A replica is disconnected, and its agent reports that. */
    DROPPED_LINK,
    /** The primary and a replica die together while all replicas are current. */
    DOUBLE_FAILURE,
    /**
     * A replica's link looks up, but the replica applies and acknowledges nothing. A paused replica also discards its
     * offset when the link closes.
     */
    STALLED_LINK,
    /** One replica is disconnected. The other one dies just after the primary, around its promotion. */
    SUCCESSIVE_FAILURE,
    /** A replica is frozen by SIGSTOP. */
    STOPPED_REPLICA,
    /** The primary restarts at once without data. */
    EMPTY_DISK,
    /** A replica restarts just before the primary dies. */
    REPLICA_RESTART;

    /**
     * Returns whether a replica can no longer tell what it has acknowledged. After any other fault, the shard must
     * recover without the operator.
     */
    boolean destroysEvidence() {
        return this == STALLED_LINK
                || this == DOUBLE_FAILURE_WITH_LAG
                || this == DOUBLE_FAILURE
                || this == SUCCESSIVE_FAILURE
                || this == REPLICA_RESTART;
    }
}
