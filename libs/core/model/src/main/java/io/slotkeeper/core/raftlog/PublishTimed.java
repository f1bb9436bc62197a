package io.slotkeeper.core.raftlog;

import java.util.ArrayList;
import java.util.List;

/**
 * Adds the duration of the publish phase to the history event of a promotion. That phase can be measured only after the
 * promotion is committed. An existing measurement is never overwritten.
 *
 * @param shard the shard id
 * @param epoch the shard epoch of the promotion
 * @param publishMicros the time from the verified promotion until the frame was handed to the subscribers
 */
public record PublishTimed(String shard, long epoch, long publishMicros) implements SlotMapRecord {
    private static final String STAT = "publishMicros";

    @Override
    public ApplyOutcome change(ClusterState state) {
        List<HistoryEntry> history = new ArrayList<>(state.history());
        for (int i = history.size() - 1; i >= 0; i--) {
            if (isUntimedPromotion(history.get(i))) {
                history.set(i, history.get(i).withStat(STAT, publishMicros));
                return ApplyOutcome.unpublished(state.withHistory(history, state.nextSequence()));
            }
        }
        return ApplyOutcome.unpublished(state);
    }

    private boolean isUntimedPromotion(HistoryEntry entry) {
        return entry.shard().equals(shard)
                && entry.event().equals(RecordType.PRIMARY_ACTIVATED.name())
                && entry.stats().getOrDefault("epoch", -1L) == epoch
                && !entry.stats().containsKey(STAT);
    }
}
