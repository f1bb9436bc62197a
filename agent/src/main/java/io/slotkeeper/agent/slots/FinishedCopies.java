package io.slotkeeper.agent.slots;

import io.slotkeeper.core.protocol.HistoryPoint;
import io.slotkeeper.core.slot.SlotSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Where the targets of the last copies were in their histories when they had all keys: what a new leader does not know. */
public final class FinishedCopies {
    private static final int MOST = 64;

    private final Map<SlotSet, HistoryPoint> points = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<SlotSet, HistoryPoint> eldest) {
            return size() > MOST;
        }
    };

    /** A copy begins; what was known of an earlier one of these slots counts no more. */
    public void forget(SlotSet slots) {
        points.keySet().removeIf(slots::intersects);
    }

    public void remember(SlotSet slots, HistoryPoint reached) {
        points.put(slots, reached);
    }

    /** The target has lost keys. No place in its history proves anything from now on, whoever names one. */
    void lost(SlotSet slots) {
        points.put(slots, HistoryPoint.NOWHERE);
    }

    /**
     * Where the target had all keys.
     *
     * @param told what the leader knows
     */
    HistoryPoint of(SlotSet slots, Optional<HistoryPoint> told) {
        Optional<HistoryPoint> own = Optional.ofNullable(points.get(slots));
        return own.filter(HistoryPoint.NOWHERE::equals)
                .or(() -> told)
                .or(() -> own)
                .orElse(HistoryPoint.NOWHERE);
    }
}
