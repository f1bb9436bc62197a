package io.slotkeeper.core.plan;

import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.slot.SlotSet;
import java.util.SortedMap;
import java.util.TreeMap;

/** What becomes of an ownership by a plan. */
final class Ownerships {
    private Ownerships() {}

    /** Into how many ranges the slots of all shards fall: what clients and nodes have to read and keep. */
    static int fragments(Ownership ownership) {
        return ownership.shards().values().stream()
                .mapToInt(slots -> slots.ranges().size())
                .sum();
    }

    static Ownership after(Ownership before, MovePlan plan) {
        SortedMap<String, SlotSet> next = new TreeMap<>(before.shards());
        for (SlotMove move : plan.moves()) {
            if (!before.slots(move.from()).containsAll(move.slots())) {
                throw new IllegalArgumentException(move.from() + " does not own " + move.slots());
            }
            next.merge(move.from(), move.slots(), SlotSet::minus);
            next.merge(move.to(), move.slots(), SlotSet::union);
        }
        return new Ownership(next);
    }
}
