package io.slotkeeper.transfer.backup;

import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.transfer.rdb.RdbKey;
import java.util.Optional;

/**
 * Selects the keys of an RDB to restore: those in database 0 that are in the chosen slots and match the pattern.
 *
 * @param pattern empty for all keys
 */
public record Selection(SlotSet slots, Optional<KeyPattern> pattern) {
    /** All keys. */
    public static final Selection ALL = new Selection(SlotSet.all(), Optional.empty());

    /** Narrows the selection to the slots that the RDB's shard owned. Other keys in it are leftovers of a migration. */
    Selection within(Manifest.Dump dump) {
        return new Selection(slots.intersect(SlotSet.parse(dump.slots())), pattern);
    }

    boolean includes(RdbKey key) {
        return key.database() == 0
                && slots.contains(key.slot())
                && (pattern.isEmpty() || pattern.get().matches(key.name()));
    }
}
