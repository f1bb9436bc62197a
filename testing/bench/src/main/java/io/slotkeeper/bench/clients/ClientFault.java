package io.slotkeeper.bench.clients;

import java.util.Locale;

/** A fault that hits a shard while applications use it. */
public enum ClientFault {
    /** No fault for two seconds, to measure the machine's own noise. */
    NONE,
    SWITCHOVER,
    /** SIGKILL to the primary, which is restarted shortly afterwards. */
    CRASH,
    /** SIGSTOP to the primary. */
    HANG,
    /** A slot migration to another shard. */
    REBALANCE,
    /** SIGKILL to the primary, which stays down for {@link ClientsBench#LOSS_DOWNTIME}. */
    LOSS;

    /** Returns the name shown in the table. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
