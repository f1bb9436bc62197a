package io.slotkeeper.core.protocol;

/** The reason why a running, responsive server rejects writes or clients. The names are part of the agent protocol. */
public enum WriteObstacle {
    /** {@code MISCONF}: the last RDB save failed, and {@code stop-writes-on-bgsave-error} is on. */
    DUMP_FAILS(
            "it cannot save its RDB, because its disk is full, read-only or failing, or it is out of memory",
            "free space on its disk",
            true),
    /** {@code MISCONF}: the AOF cannot be written. */
    LOG_FAILS(
            "it cannot write its AOF, because its disk is full, read-only or failing", "free space on its disk", true),
    /** The server has reached {@code maxclients}, and refuses new connections. */
    CLIENTS_FULL(
            "it has reached its maxclients limit and refuses new connections",
            "close some connections, or raise the limit with CONFIG SET maxclients",
            true),
    /**
     * {@code OOM}: {@code maxmemory} is reached, and no key can be evicted. A replica holds the same amount of data.
     */
    MEMORY_FULL(
            "it has reached its maxmemory limit",
            "raise the limit with CONFIG SET maxmemory, delete keys, or spread the slots over more shards with `slotkeeper add-shard`",
            false),
    /** {@code DENIED}: the server accepts only loopback connections. */
    PROTECTED_MODE(
            "it runs in protected mode and accepts only local connections",
            "set a password for the default user, or run CONFIG SET protected-mode no",
            true),
    /** Connections to the address in the slot map are refused. */
    NOT_LISTENING(
            "it does not listen at the address that is published to clients",
            "correct its bind and port settings, or the address that its agent announces",
            true),
    /** Writes are blocked by {@code CLIENT PAUSE}. Such a pause is deliberate, so it does not cause a switchover. */
    WRITES_PAUSED("its writes are blocked by CLIENT PAUSE", "wait for the pause to end, or run CLIENT UNPAUSE", false);

    private final String text;
    private final String remedy;
    private final boolean replicaHelps;

    WriteObstacle(String text, String remedy, boolean replicaHelps) {
        this.text = text;
        this.remedy = remedy;
        this.replicaHelps = replicaHelps;
    }

    /** Returns the cause as a clause whose subject is the node. */
    public String text() {
        return text;
    }

    /** Returns the operator's next step, as an imperative clause. */
    public String remedy() {
        return remedy;
    }

    /** Returns whether a replica of the same shard, which has the same data, would most likely accept the writes. */
    public boolean replicaHelps() {
        return replicaHelps;
    }
}
