package io.slotkeeper.core.protocol;

/** Why a server that lives and answers takes no writes, or no clients. The names are part of the agent protocol. */
public enum WriteObstacle {
    /** {@code MISCONF}: the last dump could not be written, and {@code stop-writes-on-bgsave-error} is on. */
    DUMP_FAILS(
            "it cannot save its data: its disk is full, read-only or failing, or there is no memory for it",
            "make room on its disk",
            true),
    /** {@code MISCONF}: the append-only file cannot be written. */
    LOG_FAILS(
            "it cannot write its append-only file: its disk is full, read-only or failing",
            "make room on its disk",
            true),
    /** New connections are refused. */
    CLIENTS_FULL(
            "it has as many connections as its maxclients allows, and refuses more",
            "end some, or raise it with CONFIG SET maxclients",
            true),
    /** {@code OOM}: {@code maxmemory} is reached, and nothing can be evicted. A replica holds as much. */
    MEMORY_FULL(
            "its data has reached its maxmemory",
            "raise it with CONFIG SET maxmemory, delete keys, or give the shard fewer slots with `slotkeeper add-shard`",
            false),
    /** {@code DENIED}: only connections over loopback are accepted. */
    PROTECTED_MODE(
            "it runs in protected mode and accepts only local connections",
            "set a password for the default user, or CONFIG SET protected-mode no",
            true),
    /** Connections to the address in the slot map are refused. */
    NOT_LISTENING(
            "it does not listen at the address that clients are given",
            "correct its bind and port settings, or the address that its agent announces",
            true),
    /** Writes block. Such a pause is deliberate, so it does not cause a switchover. */
    WRITES_PAUSED("its writes are blocked by CLIENT PAUSE", "wait for the pause to end, or run CLIENT UNPAUSE", false);

    private final String text;
    private final String remedy;
    private final boolean replicaHelps;

    WriteObstacle(String text, String remedy, boolean replicaHelps) {
        this.text = text;
        this.remedy = remedy;
        this.replicaHelps = replicaHelps;
    }

    /** A clause. */
    public String text() {
        return text;
    }

    /** What people can do, as a clause. */
    public String remedy() {
        return remedy;
    }

    /** Whether a replica of the same shard, which has the same data, would most likely take the writes. */
    public boolean replicaHelps() {
        return replicaHelps;
    }
}
