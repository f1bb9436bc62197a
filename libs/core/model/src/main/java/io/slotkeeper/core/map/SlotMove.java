package io.slotkeeper.core.map;

import io.slotkeeper.core.slot.SlotSet;
import java.util.Objects;

/**
 * A set of slots that migrates from one shard to another.
 *
 * @param slots at least one slot
 * @param from the source shard, which owns the slots
 * @param to the target shard, which must differ from the source
 */
public record SlotMove(SlotSet slots, String from, String to) {
    public SlotMove {
        Objects.requireNonNull(from);
        Objects.requireNonNull(to);
        if (slots.isEmpty() || from.equals(to)) {
            throw new IllegalArgumentException("a slot migration needs at least one slot and two different shards: '"
                    + slots + "' from " + from + " to " + to);
        }
    }
}
