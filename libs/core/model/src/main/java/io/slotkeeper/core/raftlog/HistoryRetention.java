package io.slotkeeper.core.raftlog;

import java.util.ArrayList;
import java.util.List;

/**
 * Decides which events the history keeps: the newest {@link ClusterState#HISTORY_LIMIT}, and before them the last {@link #PER_GROUP} of each
 * group, so that one group cannot push out the events of another. The events without a group count as one more group.
 */
final class HistoryRetention {
    static final int PER_GROUP = 100;

    /** Only the events of groups that no longer exist can fill this. */
    private static final int MAX_EVENTS = 60_000;

    private HistoryRetention() {}

    /** @param perGroup whether to keep older events. All coordinators must agree on it, because the history is replicated state */
    static List<HistoryEntry> append(List<HistoryEntry> history, HistoryEntry entry, boolean perGroup) {
        List<HistoryEntry> next = new ArrayList<>(history.size() + 1);
        next.addAll(history);
        next.add(entry);
        int older = next.size() - ClusterState.HISTORY_LIMIT;
        if (older > 0 && perGroup) {
            dropSurplusOfLast(next.subList(0, older));
        }
        next.subList(0, Math.max(0, next.size() - (perGroup ? MAX_EVENTS : ClusterState.HISTORY_LIMIT)))
                .clear();
        return next;
    }

    private static void dropSurplusOfLast(List<HistoryEntry> older) {
        String group = older.getLast().shard();
        int found = 0;
        for (int i = older.size() - 1; i >= 0; i--) {
            if (older.get(i).shard().equals(group) && ++found > PER_GROUP) {
                older.remove(i);
                return;
            }
        }
    }
}
