package io.slotkeeper.core.plan;

import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.slot.SlotSet;
import java.util.SortedMap;
import java.util.TreeMap;

/** Test helpers that apply a plan to an {@link Ownership} and measure the result. */
final class Ownerships {
    private Ownerships() {}

    /** Returns the total number of slot ranges of all shards. Clients and nodes must read and store each range. */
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
