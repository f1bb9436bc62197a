package io.slotkeeper.bench.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class OperationReportsTest {
    /** Two writers and one reader, which start at time 1000. */
    private final OperationReports reports = new OperationReports(2, 1, 1000);

    @Test
    void theGapIsTheLongestTimeBetweenTwoAnswersToOneThread() {
        receive("0 1010 ok", "1 1020 ok", "2 1030 ok", "0 1110 ok", "1 1050 ok", "2 1070 ok");

        ClientStats stats = statsAt(1111);
        assertThat(stats.writeGaps()).containsExactly(100L);
        assertThat(stats.readGaps()).containsExactly(41L);
        assertThat(stats.errors()).isZero();
        assertThat(reports.answers()).isEqualTo(6);
    }

    @Test
    void anErrorDoesNotCountAsAnAnswer() {
        receive("0 1010 ok", "0 1020 ClusterAllFailedError: Failed to refresh slots cache.", "1 1050 ok", "2 1050 ok");

        ClientStats stats = statsAt(1060);
        assertThat(stats.writeGaps()).containsExactly(50L);
        assertThat(stats.errors()).isEqualTo(1);
        assertThat(reports.errors()).containsExactly("ClusterAllFailedError: Failed to refresh slots cache.");
        assertThat(reports.haveAllAnswersSince(1009)).isTrue();
        assertThat(reports.haveAllAnswersSince(1010)).isFalse();
    }

    @Test
    void aGapThatSpansAResetCountsInFull() {
        receive("0 1010 ok", "1 1200 ok", "2 1200 ok");
        reports.reset(1210);
        // The first two operations were in flight during the reset.
        receive("2 1205 ok", "1 1206 Error: late", "0 1220 ok", "1 1220 ok", "2 1220 ok");

        ClientStats stats = statsAt(1221);
        assertThat(stats.writeGaps()).containsExactly(210L);
        assertThat(stats.readGaps()).containsExactly(15L);
        assertThat(stats.errors()).isZero();
    }

    @Test
    void otherOutputIsKept() {
        receive("Error: Cannot find module 'ioredis'", "7 1010 ok", "", "0 1010");

        assertThat(reports.answers()).isZero();
        assertThat(reports.otherOutput()).isEqualTo("Error: Cannot find module 'ioredis'\n7 1010 ok\n\n0 1010");
    }

    @Test
    void timestampsFromAnotherClockAreRejected() {
        assertThatThrownBy(() -> reports.onLine("0 999 ok", 2000)).hasMessageContaining("clock");
        assertThatThrownBy(() -> reports.onLine("0 2001 ok", 2000)).hasMessageContaining("clock");
    }

    private void receive(String... lines) {
        for (String line : lines) {
            reports.onLine(line, 2000);
        }
    }

    private ClientStats statsAt(long nanoTime) {
        ClientStats stats = new ClientStats();
        reports.report(stats, nanoTime);
        return stats;
    }
}
