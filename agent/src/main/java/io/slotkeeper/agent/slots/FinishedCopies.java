package io.slotkeeper.agent.slots;

import io.slotkeeper.core.protocol.HistoryPoint;
import io.slotkeeper.core.slot.SlotSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers, for the most recent copies, the position in the target's replication history at which the target had all
 * keys. A new leader may not know these positions.
 */
public final class FinishedCopies {
    private static final int MOST = 64;

    private final Map<SlotSet, HistoryPoint> points = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<SlotSet, HistoryPoint> eldest) {
            return size() > MOST;
        }
    };

    /** Forgets all earlier copies that overlap these slots. Call it when a new copy starts. */
    public void forget(SlotSet slots) {
        points.keySet().removeIf(slots::intersects);
    }

    public void remember(SlotSet slots, HistoryPoint reached) {
        points.put(slots, reached);
    }

    /**
     * Records that the target has lost keys. From then on no position in its history proves that it has all keys, not
     * even one from the leader.
     */
    void lost(SlotSet slots) {
        points.put(slots, HistoryPoint.NOWHERE);
    }

    /**
     * Returns the position at which the target had all keys, or {@link HistoryPoint#NOWHERE} if no valid position is
     * known.
     *
     * @param told the position that the leader knows
     */
    HistoryPoint of(SlotSet slots, Optional<HistoryPoint> told) {
        Optional<HistoryPoint> own = Optional.ofNullable(points.get(slots));
        return own.filter(HistoryPoint.NOWHERE::equals)
                .or(() -> told)
                .or(() -> own)
                .orElse(HistoryPoint.NOWHERE);
    }
}
