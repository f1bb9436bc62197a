package io.slotkeeper.core.operation;

import io.slotkeeper.core.map.Labeled;

/** How to handle slots that hold a big key, whose migration blocks both nodes for a long time. */
public enum BigKeyPolicy implements Labeled {
    /** Migrates these slots after all others. */
    LAST,
    /** Leaves these slots on their current shard. */
    SKIP,
    /** Aborts the operation at the first such slot. */
    ABORT
}
