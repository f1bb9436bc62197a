package io.slotkeeper.agent.slots;

import io.slotkeeper.core.protocol.ReplicationPosition;
import io.slotkeeper.core.slot.SlotSet;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Remembers, for the most recent copies, the position in the target's replication history at which the target had all
 * keys. A new leader may not know these positions.
 */
public final class FinishedCopies {
    private static final int MAX_ENTRIES = 64;

    private final SequencedMap<SlotSet, ReplicationPosition> points = new LinkedHashMap<>();

    /** Forgets all earlier copies that overlap these slots. Call it when a new copy starts. */
    public void forget(SlotSet slots) {
        points.keySet().removeIf(slots::intersects);
    }

    public void remember(SlotSet slots, ReplicationPosition point) {
        points.put(slots, point);
        if (points.size() > MAX_ENTRIES) {
            points.pollFirstEntry();
        }
    }

    /**
     * Records that the target has lost keys. From then on no position in its history proves that it has all keys, not
     * even one from the leader.
     */
    void markKeysLost(SlotSet slots) {
        remember(slots, ReplicationPosition.NOWHERE);
    }

    /**
     * Returns the position at which the target had all keys, or {@link ReplicationPosition#NOWHERE} if no valid position is
     * known.
     *
     * @param fromLeader the position that the leader knows
     */
    ReplicationPosition completionPoint(SlotSet slots, Optional<ReplicationPosition> fromLeader) {
        Optional<ReplicationPosition> local = Optional.ofNullable(points.get(slots));
        return local.filter(ReplicationPosition.NOWHERE::equals)
                .or(() -> fromLeader)
                .or(() -> local)
                .orElse(ReplicationPosition.NOWHERE);
    }
}
