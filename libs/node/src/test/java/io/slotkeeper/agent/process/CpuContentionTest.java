package io.slotkeeper.agent.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CpuContentionTest {
    private static final long STEP_MILLIS = 50;

    private double threads;
    private long now;
    private final CpuContention contention = new CpuContention(() -> threads, 0);

    @Test
    void briefQueuesChangeNothing() {
        for (int burst = 0; burst < 20; burst++) {
            assertThat(timerAfter(400, 30)).isZero();
            assertThat(timerAfter(600, 4)).isZero();
        }
    }

    @Test
    void aLastingQueueLengthensTheTimerWithinASecond() {
        assertThat(timerAfter(5000, 1)).isZero();
        assertThat(timerAfter(1000, 5)).isEqualTo(2000);
        assertThat(timerAfter(1000, 9)).isEqualTo(4000);
        assertThat(timerAfter(1000, 40)).isEqualTo(8000);
    }

    @Test
    void theLongTimerOutlastsTheQueueByTenSeconds() {
        timerAfter(1000, 9);

        assertThat(timerAfter(9000, 1)).isEqualTo(4000);
        assertThat(timerAfter(2000, 1)).isZero();
    }

    private long timerAfter(long millis, double runnablePerCore) {
        threads = runnablePerCore;
        long timer = -1;
        for (long passed = 0; passed < millis; passed += STEP_MILLIS) {
            now += STEP_MILLIS * 1_000_000;
            timer = contention.minTimerMillis(now);
        }
        return timer;
    }
}
