package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.Shard;
import java.util.function.Function;

/** The reason why a running, responsive server rejects writes or clients. The names are part of the agent protocol. */
public enum WriteObstacle {
    /** {@code MISCONF}: the last RDB save failed, and {@code stop-writes-on-bgsave-error} is on. */
    DUMP_FAILS(
            "it cannot save its RDB, because its disk is full, read-only or failing, or it is out of memory",
            shard -> "free disk space or memory there, and then run BGSAVE",
            true),
    /** {@code MISCONF}: the AOF cannot be written. */
    LOG_FAILS(
            "it cannot write its AOF, because its disk is full, read-only or failing",
            shard -> "free space on its disk",
            true),
    /**
     * One of the above, and the cluster node cannot save {@code nodes.conf} either. A change of its role would make it exit, and it
     * could not start again.
     */
    CLUSTER_CONFIG_FAILS(
            "it can save neither its data nor its nodes.conf, because its disk is full, read-only or failing",
            shard -> "free space on its disk",
            false),
    /** The server has reached {@code maxclients}, and refuses new connections. The same clients would fill a successor. */
    CLIENTS_FULL(
            "it has reached its maxclients limit and refuses new connections",
            shard -> "close some connections, or raise the limit with " + command(shard, "maxclients NUMBER"),
            false),
    /**
     * {@code OOM}: {@code maxmemory} is reached, and no key can be evicted. A replica holds the same amount of data.
     */
    MEMORY_FULL(
            "it has reached its maxmemory limit",
            shard -> "raise the limit with " + command(shard, "maxmemory SIZE") + ", or delete keys"
                    + (shard.isStandalone()
                            ? ""
                            : ", or spread the slots over more shards with `slotkeeper add-shard`"),
            false),
    /** {@code DENIED}: the server accepts only loopback connections. */
    PROTECTED_MODE(
            "it runs in protected mode and accepts only local connections",
            shard -> "set a password for the default user, or run " + command(shard, "protected-mode no"),
            true),
    /** Connections to the address in the slot map are refused. */
    NOT_LISTENING(
            "it does not listen at the address that is published to clients",
            shard -> "correct its bind and port settings, or the address that its agent announces",
            true),
    /** Writes are blocked by {@code CLIENT PAUSE}. Such a pause is deliberate, so it does not cause a switchover. */
    WRITES_PAUSED(
            "its writes are blocked by CLIENT PAUSE",
            shard -> "wait for the pause to end, or run CLIENT UNPAUSE",
            false);

    private final String text;
    private final Function<Shard, String> remedy;
    private final boolean replicaHelps;

    WriteObstacle(String text, Function<Shard, String> remedy, boolean replicaHelps) {
        this.text = text;
        this.remedy = remedy;
        this.replicaHelps = replicaHelps;
    }

    /** On a managed node, Slotkeeper may revert a {@code CONFIG SET}, and a successor would lack the value. */
    private static String command(Shard shard, String setting) {
        return shard.state().isManaged()
                ? "`slotkeeper settings set " + setting + (shard.isStandalone() ? " --group " + shard.id() : "") + "`"
                : "CONFIG SET " + setting;
    }

    /** Returns the cause as a clause whose subject is the node. */
    public String text() {
        return text;
    }

    /** Returns the operator's next step, as an imperative clause. */
    public String remedy(Shard shard) {
        return remedy.apply(shard);
    }

    /** Returns whether the server cannot write its files. */
    public boolean isDiskError() {
        return this == DUMP_FAILS || this == LOG_FAILS || this == CLUSTER_CONFIG_FAILS;
    }

    /** Returns whether a switchover would most likely end the problem, and do no harm. */
    public boolean replicaHelps() {
        return replicaHelps;
    }
}
