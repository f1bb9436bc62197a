package io.slotkeeper.bench.clients;

import java.util.Locale;

/** What happens to a shard while applications use it. */
public enum ClientFault {
    /** Nothing, for two seconds: what the machine itself does to clients. */
    NONE,
    SWITCHOVER,
    /** SIGKILL to the primary, which is started again after a moment. */
    CRASH,
    /** SIGSTOP to the primary. */
    HANG,
    /** Slots move to another shard. */
    REBALANCE,
    /** SIGKILL to the primary, which stays away for {@link ClientsBench#AWAY}. */
    LOSS;

    /** As it stands in the table. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
