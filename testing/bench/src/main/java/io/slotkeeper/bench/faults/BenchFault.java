package io.slotkeeper.bench.faults;

import java.util.Locale;

/** A fault that is injected into a cluster under load. */
public enum BenchFault {
    /** SIGKILL to a primary. */
    CRASH(false),
    /** SIGSTOP to a primary. */
    HANG(false),
    /** The host of a primary is silently cut off from all other hosts. */
    SILENCE(true),
    /** A zone with at least half of the primaries is cut off, together with one coordinator or Sentinel. */
    ZONE_LOSS(true),
    /** SIGKILL to a primary and, at the same moment, to the leader or to one of the Sentinels. */
    LEADER_AND_PRIMARY(false);

    private final boolean network;

    BenchFault(boolean network) {
        this.network = network;
    }

    /** Returns whether this fault needs network namespaces. */
    boolean needsNetwork() {
        return network;
    }

    /** Returns the name for options and tables, for example {@code zone-loss}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
