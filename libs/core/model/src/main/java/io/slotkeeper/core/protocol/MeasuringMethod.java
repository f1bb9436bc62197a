package io.slotkeeper.core.protocol;

import java.util.Locale;

/** The ways to measure the memory usage of slots, the most accurate first. The names are part of the agent protocol. */
public enum MeasuringMethod {
    /** Reads {@code memory-bytes} from {@code CLUSTER SLOT-STATS}, if the server tracks it. */
    SLOT_STATS,
    /** Runs {@code MEMORY USAGE} for every key that {@code SCAN} returns. */
    SCAN,
    /** Counts the keys of each slot, and runs {@code MEMORY USAGE} for some of them. */
    SAMPLE;

    /** Returns the name used in the APIs, such as {@code slot-stats}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
