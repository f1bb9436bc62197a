package io.slotkeeper.agent.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SilenceTest {
    private static final long STANDSTILL = 500;

    @Test
    void countsFromTheQuestionWhileTheAgentRuns() {
        Silence silence = new Silence(STANDSTILL, 0);
        for (long now = 100; now <= 2000; now += 100) {
            silence.awake(now);
        }
        assertThat(silence.nanos(300, 2050)).isEqualTo(1750);
        assertThat(silence.nanos(2060, 2050)).isZero();
    }

    @Test
    void countsAnewWhenTheAgentStoodStill() {
        Silence silence = new Silence(STANDSTILL, 0);
        assertThat(silence.nanos(100, 400)).isEqualTo(300);
        assertThat(silence.nanos(100, 20_000)).isZero();
        assertThat(silence.nanos(100, 20_300)).isEqualTo(300);
        assertThat(silence.nanos(20_100, 20_300)).isEqualTo(200);
    }

    /** {@link System#nanoTime()} may begin anywhere and pass its greatest value. */
    @Test
    void theClockMayOverflow() {
        long start = Long.MAX_VALUE - 50;
        Silence silence = new Silence(STANDSTILL, start);
        assertThat(silence.nanos(start + 10, start + 310)).isEqualTo(300);
    }
}
