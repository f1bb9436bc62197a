package io.slotkeeper.core.operation;

import java.util.Locale;

/** How to handle slots that hold a big key, whose migration blocks both nodes for a long time. */
public enum BigKeyPolicy {
    /** Migrates these slots after all others. */
    LAST,
    /** Leaves these slots on their current shard. */
    SKIP,
    /** Aborts the operation at the first such slot. */
    ABORT;

    /** Returns the name used in the APIs, such as {@code last}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
