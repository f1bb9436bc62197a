package io.slotkeeper.coordinator.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.LostWrites;
import io.slotkeeper.core.raftlog.HistoryEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryJsonTest {
    private static final String FIRST = "10.0.0.1:6379 (a1)";
    private static final String SECOND = "10.0.0.2:6379 (a2)";

    private final List<HistoryEntry> history = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"true, true, 37", "true, false, at least 37", "false, true, at most 37", "false, false, unknown"})
    void aRecordCorrectsItsFailover(boolean exact, boolean complete, String loss) {
        promotion(FIRST, Map.of("estimatedLossBytes", 0L));
        assertThat(losses()).containsExactly("unknown");

        List<String> gaps = complete ? List.of() : List.of("the backlog is too small");
        LostWrites saved =
                new LostWrites("a1-1", 0, 37, 5, exact, gaps, 0, new LostWrites.Successor("s1", "", 0, 0), false);
        report(FIRST, "LOST_WRITES_SAVED", saved.describe());

        assertThat(losses()).containsExactly(loss, loss);
        assertThat(HistoryJson.of(history).get(1).path("corrects").asLong()).isEqualTo(1);
    }

    @Test
    void aReportSaysNothingAboutTheFailoverOfAnotherNode() {
        promotion(FIRST, Map.of("blockedMicros", 900L));
        promotion(SECOND, Map.of());
        report(FIRST, "NO_WRITES_LOST", "all its writes had been replicated.");

        assertThat(losses()).containsExactly("none", "unknown", "");
    }

    private void promotion(String former, Map<String, Long> stats) {
        add(
                "PRIMARY_ACTIVATED",
                "REQUESTED",
                "10.0.0.3:6379 (a3) replaced " + former + " as primary of shard s1, epoch 2.",
                stats);
    }

    private void report(String former, String code, String text) {
        add("DECISION_NOTED", code, "Former primary " + former + ": " + text, Map.of());
    }

    private void add(String event, String code, String text, Map<String, Long> stats) {
        history.add(new HistoryEntry(history.size() + 1, 0, 1, "s1", event, code, text, stats));
    }

    private List<String> losses() {
        return HistoryJson.of(history).stream()
                .map(json -> json.path("loss").asText())
                .toList();
    }
}
