package io.slotkeeper.agent.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.agent.process.HangDetector.CpuWaitTime;
import org.junit.jupiter.api.Test;

class CpuWaitTimeTest {
    private final CpuWaitTime time = new CpuWaitTime();

    @Test
    void anOngoingWaitCounts() {
        assertThat(update("500 40 7", true, 0)).isEqualTo(40);
        assertThat(update("500 40 7", true, 1000)).isEqualTo(1040);
        assertThat(update("600 1100 8", false, 2000)).isEqualTo(1100);
    }

    @Test
    void aProcessThatSpinsOrIsStoppedDoesNotWait() {
        update("500 40 7", true, 0);

        assertThat(update("1500 40 7", true, 1000)).isEqualTo(40);
        assertThat(update("1500 40 7", false, 2000)).isEqualTo(40);
    }

    @Test
    void nothingCountsWithoutSchedulerStats() {
        update("0 0 0", true, 0);

        assertThat(update("0 0 0", true, 1000)).isZero();
        assertThat(update("", true, 2000)).isZero();
    }

    private long update(String schedstat, boolean runnable, long now) {
        return time.update(CpuWaitTime.Sample.parse(schedstat, runnable, now));
    }
}
