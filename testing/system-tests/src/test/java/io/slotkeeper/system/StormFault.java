package io.slotkeeper.system;

/** The faults that can hit a shard in a {@link Storm}. {@link FaultInjector} injects them. */
enum StormFault {
    CRASH,
    REBOOT,
    REBOOT_OF_REPLICA,
    FREEZE,
    /** The node is frozen, but its agent is not. */
    HANG,
    HANG_OF_REPLICA,
    FREEZE_OF_AGENT,
    /** The primary closes the connections of all clients and replicas. */
    HANG_UP,
    CRASH_OF_AGENT,
    CRASH_WITH_LEADER,
    CRASH_OF_AGENT_WITH_LEADER,
    FREEZE_OF_LEADER,
    /** The agent gets SIGTERM, as in a rolling update. */
    STOP_OF_AGENT,
    STOP_OF_HOST,
    STOP_OF_LEADER,
    /** The primary restarts immediately without its data. */
    LOSS_OF_DATA,
    /** The primary's host restarts without data, and the node has a new ID. */
    LOSS_OF_DISK,
    LOSS_OF_DISK_OF_REPLICA,
    /**
     * The primary rejects writes for a while. The next two faults are similar; the last one rejects new connections.
     */
    SHORTAGE_OF_MEMORY,
    SHORTAGE_OF_DISK,
    SHORTAGE_OF_CONNECTIONS,
    /** The primary restarts once or twice while the leader is down. */
    RESTART_WITHOUT_LEADER,
    /** The primary restarts from a truncated AOF while the leader is down. */
    RESTART_FROM_SHORT_FILE,
    /** Every process of the shard is killed. */
    BLACKOUT,
    /** Every process of both shards of the migration is killed, and the leader too. */
    BLACKOUT_WITH_LEADER,
    /** The primary crashes after all nodes were told to forget the primary of the migration's other shard. */
    CRASH_BESIDE_FORGOTTEN,
    SWITCHOVER,
    FAILOVER,
    /** The primary is drained, and its host is stopped. */
    DRAIN,
    /** The primary restarts while failovers are paused. */
    RESTART_IN_MAINTENANCE,
    /** An operator sends {@code CLUSTER FAILOVER} to a replica. */
    SWITCHOVER_BY_HAND,
    /**
     * An operator sends {@code CLUSTER FAILOVER TAKEOVER}. During a cutover this is outside the limits in
     * docs/design/slots.md.
     */
    TAKEOVER_BY_HAND,
    /** An operator sends {@code CLUSTER FAILOVER FORCE}. */
    FORCED_SWITCHOVER_BY_HAND,
    /** An operator makes a replica replicate the primary of the migration's other shard. */
    REPLICATE_BY_HAND,
    RESET_OF_REPLICA_BY_HAND,
    /** An operator pauses all commands with {@code CLIENT PAUSE}. */
    PAUSE_BY_HAND,
    /** An operator sends {@code SHUTDOWN SAVE} to the primary. */
    SHUTDOWN_BY_HAND,
    LONG_SCRIPT,
    CUT,
    CUT_INWARDS,
    CUT_OUTWARDS,
    CUT_FROM_OTHER_END,
    /** The two primaries of the migration reach only each other. */
    CUT_WITH_OTHER_END,
    /** The primary and the leader reach only each other. */
    CUT_WITH_LEADER;

    /** Returns whether the primary restarts from its AOF before it can be replaced. */
    boolean restartsFromFile() {
        return Boolean.getBoolean(Storm.APPEND_ONLY) && name().matches("RESTART.*|BLACKOUT.*");
    }

    boolean isPossible() {
        return (!name().startsWith("CUT") || Boolean.getBoolean(Storm.NETWORK))
                && (!name().matches("BLACKOUT.*|.*_FILE") || Boolean.getBoolean(Storm.APPEND_ONLY));
    }
}
