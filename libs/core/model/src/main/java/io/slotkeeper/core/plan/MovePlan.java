package io.slotkeeper.core.plan;

import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The slot migrations of a plan, at most one for each pair of shards.
 *
 * @param moves the migrations, sorted by source id and then by target id
 */
public record MovePlan(List<SlotMove> moves) {
    public MovePlan {
        moves = List.copyOf(moves);
    }

    /**
     * Returns the migrations that turn the current slot assignment into the desired one.
     *
     * @param desired an assignment of the same slots
     */
    public static MovePlan between(Ownership current, Ownership desired) {
        if (!current.covered().equals(desired.covered())) {
            throw new IllegalArgumentException("the current and the desired assignment must cover the same slots");
        }
        List<SlotMove> moves = new ArrayList<>();
        for (Map.Entry<String, SlotSet> from : current.shards().entrySet()) {
            SlotSet leaving = from.getValue().minus(desired.slots(from.getKey()));
            for (Map.Entry<String, SlotSet> to : desired.shards().entrySet()) {
                if (leaving.intersects(to.getValue())) {
                    moves.add(new SlotMove(leaving.intersect(to.getValue()), from.getKey(), to.getKey()));
                }
            }
        }
        return new MovePlan(moves);
    }

    /** Returns the number of slots that move. */
    public int slots() {
        return moves.stream().mapToInt(m -> m.slots().size()).sum();
    }
}
