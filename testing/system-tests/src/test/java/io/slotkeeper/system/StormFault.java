package io.slotkeeper.system;

/** What can happen to a shard in a {@link Storm}; {@link Strikes} does it. */
enum StormFault {
    CRASH,
    REBOOT,
    REBOOT_OF_REPLICA,
    FREEZE,
    /** The node alone stands still. */
    HANG,
    HANG_OF_REPLICA,
    FREEZE_OF_AGENT,
    /** It closes the connections of all clients and replicas. */
    HANG_UP,
    CRASH_OF_AGENT,
    CRASH_WITH_LEADER,
    CRASH_OF_AGENT_WITH_LEADER,
    FREEZE_OF_LEADER,
    /** By SIGTERM, as in a rolling update. */
    STOP_OF_AGENT,
    STOP_OF_HOST,
    STOP_OF_LEADER,
    /** The primary is back at once, without its data. */
    LOSS_OF_DATA,
    /** Its host is back without data, and the node with another id. */
    LOSS_OF_DISK,
    LOSS_OF_DISK_OF_REPLICA,
    /** For a while the primary refuses writes, or new clients. */
    SHORTAGE_OF_MEMORY,
    SHORTAGE_OF_DISK,
    SHORTAGE_OF_CONNECTIONS,
    /** The primary starts again, once or twice, before the leader does. */
    RESTART_WITHOUT_LEADER,
    /** The same once, from an append-only file that has lost its end. */
    RESTART_FROM_SHORT_FILE,
    /** Every process of the shard ends. */
    BLACKOUT,
    /** Those of the other end too, and the leader. */
    BLACKOUT_WITH_LEADER,
    /** All nodes have been told to forget the primary at the other end of the move. */
    CRASH_BESIDE_FORGOTTEN,
    SWITCHOVER,
    FAILOVER,
    /** The primary is drained, and its host stopped. */
    DRAIN,
    /** The primary starts again while failovers are paused. */
    RESTART_IN_MAINTENANCE,
    /** Somebody sends {@code CLUSTER FAILOVER} to a replica. */
    SWITCHOVER_BY_HAND,
    /** The same with {@code TAKEOVER}; beyond the limits in docs/design/slots.md if it meets a switch. */
    TAKEOVER_BY_HAND,
    /** The same with {@code FORCE}. */
    FORCED_SWITCHOVER_BY_HAND,
    /** A replica is told to follow the primary at the other end. */
    REPLICATE_BY_HAND,
    RESET_OF_REPLICA_BY_HAND,
    /** {@code CLIENT PAUSE} of all commands. */
    PAUSE_BY_HAND,
    /** The primary saves, and ends in good order. */
    SHUTDOWN_BY_HAND,
    LONG_SCRIPT,
    CUT,
    CUT_INWARDS,
    CUT_OUTWARDS,
    CUT_FROM_OTHER_END,
    /** The two primaries reach nobody but each other. */
    CUT_WITH_OTHER_END,
    /** The same for a primary and the leader. */
    CUT_WITH_LEADER;

    /** The primary starts from its append-only file, and nobody has replaced it by then. */
    boolean restartsFromFile() {
        return Boolean.getBoolean(Storm.APPEND_ONLY) && name().matches("RESTART.*|BLACKOUT.*");
    }

    boolean isPossible() {
        return (!name().startsWith("CUT") || Boolean.getBoolean(Storm.NETWORK))
                && (!name().matches("BLACKOUT.*|.*_FILE") || Boolean.getBoolean(Storm.APPEND_ONLY));
    }
}
