package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.Labeled;

/** The ways to measure the memory usage of slots, the most accurate first. The names are part of the agent protocol. */
public enum MeasuringMethod implements Labeled {
    /** Reads {@code memory-bytes} from {@code CLUSTER SLOT-STATS}, if the server tracks it. */
    SLOT_STATS,
    /** Runs {@code MEMORY USAGE} for every key that {@code SCAN} returns. */
    SCAN,
    /** Counts the keys of each slot, and runs {@code MEMORY USAGE} for some of them. */
    SAMPLE
}
