package io.slotkeeper.transfer.backup;

import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.transfer.rdb.RdbKey;
import java.util.Optional;

/**
 * Selects the keys of an RDB to restore: those that are in the chosen databases and slots, and match the pattern.
 *
 * @param pattern empty for all keys
 * @param allDatabases false for database 0 only
 */
public record Selection(SlotSet slots, Optional<KeyPattern> pattern, boolean allDatabases) {
    Selection withSlots(SlotSet others) {
        return new Selection(others, pattern, allDatabases);
    }

    /** Narrows the selection to the slots that the RDB's shard owned. Other keys in it are leftovers of a migration. */
    Selection within(Manifest.Dump dump) {
        return withSlots(slots.intersect(SlotSet.parse(dump.slots())));
    }

    boolean includes(RdbKey key) {
        return (allDatabases || key.database() == 0)
                && slots.contains(key.slot())
                && (pattern.isEmpty() || pattern.get().matches(key.name()));
    }
}
