package io.slotkeeper.core.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.agent.ProcessTracker.SilenceTracker;
import org.junit.jupiter.api.Test;

class SilenceTrackerTest {
    private static final long STALL_THRESHOLD = 500;

    @Test
    void countsFromTheRequestWhileTheAgentRuns() {
        SilenceTracker silence = new SilenceTracker(STALL_THRESHOLD, 0);
        for (long now = 100; now <= 2000; now += 100) {
            silence.markRunning(now);
        }
        assertThat(silence.measureNanos(300, 2050)).isEqualTo(1750);
        assertThat(silence.measureNanos(2060, 2050)).isZero();
    }

    @Test
    void restartsTheCountAfterTheAgentHasStalled() {
        SilenceTracker silence = new SilenceTracker(STALL_THRESHOLD, 0);
        assertThat(silence.measureNanos(100, 400)).isEqualTo(300);
        assertThat(silence.measureNanos(100, 20_000)).isZero();
        assertThat(silence.measureNanos(100, 20_300)).isEqualTo(300);
        assertThat(silence.measureNanos(20_100, 20_300)).isEqualTo(200);
    }

    /** {@link System#nanoTime()} may start at any value and may overflow. */
    @Test
    void theClockMayOverflow() {
        long start = Long.MAX_VALUE - 50;
        SilenceTracker silence = new SilenceTracker(STALL_THRESHOLD, start);
        assertThat(silence.measureNanos(start + 10, start + 310)).isEqualTo(300);
    }
}
