package io.slotkeeper.core.observation;

import io.slotkeeper.core.slot.SlotSet;

/** The leader's in-memory knowledge of running slot migrations, beyond what their journal contains. */
public interface ActiveMigrations {
    /**
     * Returns whether writes to the shard are paused for a cutover, or are about to be paused. No other component may
     * pause or resume writes during that time.
     */
    boolean isInCutover(String shard);

    /**
     * Returns the slots of open batches from which no key has left the source yet. A new primary gets no IMPORTING or
     * MIGRATING state for these slots. With that state it would redirect clients, and the keys could no longer be
     * copied in bulk.
     */
    SlotSet slotsWithNoKeysMoved();
}
