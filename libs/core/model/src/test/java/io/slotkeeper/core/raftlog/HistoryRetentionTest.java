package io.slotkeeper.core.raftlog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HistoryRetentionTest {
    private List<HistoryEntry> history = List.of();
    private long sequence;

    @Test
    void aNoisyGroupCannotPushOutTheEventsOfAnother() {
        add("quiet", 130, true);
        add("", 3, true);
        add("noisy", 5000, true);

        assertThat(sequencesOf("quiet"))
                .hasSize(HistoryRetention.PER_GROUP)
                .startsWith(31L)
                .endsWith(130L);
        assertThat(sequencesOf("")).hasSize(3);
        assertThat(sequencesOf("noisy"))
                .hasSize(ClusterState.HISTORY_LIMIT + HistoryRetention.PER_GROUP)
                .endsWith(sequence);
        assertThat(history).extracting(HistoryEntry::sequence).isSorted();
    }

    @Test
    void aClusterKeepsOnlyTheNewestEvents() {
        add("s1", 5, false);
        add("s2", ClusterState.HISTORY_LIMIT, false);

        assertThat(history)
                .hasSize(ClusterState.HISTORY_LIMIT)
                .allMatch(entry -> entry.shard().equals("s2"));
    }

    private void add(String group, int count, boolean perGroup) {
        for (int i = 0; i < count; i++) {
            history = HistoryRetention.append(
                    history, new HistoryEntry(++sequence, 0, 0, group, "", "", "", Map.of()), perGroup);
        }
    }

    private List<Long> sequencesOf(String group) {
        return history.stream()
                .filter(entry -> entry.shard().equals(group))
                .map(HistoryEntry::sequence)
                .toList();
    }
}
