package io.slotkeeper.coordinator.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.coordinator.load.LastHour.Metric;
import org.junit.jupiter.api.Test;

class LastHourTest {
    private static final long NOW = 1_790_000_005_000L;
    private static final int LAST = LastHour.STEPS - 1;

    private final LastHour hour = new LastHour();

    @Test
    void samplesWithinOneStepAreAggregated() {
        for (long value : new long[] {10, 40, 10}) {
            hour.add(Metric.FAILOVERS, value, NOW, NOW);
            hour.add(Metric.LAG_BYTES, value, NOW, NOW);
            hour.add(Metric.KEYS, value, NOW, NOW);
        }
        assertThat(hour.values(Metric.FAILOVERS, NOW)[LAST]).as("the sum").isEqualTo(60);
        assertThat(hour.values(Metric.LAG_BYTES, NOW)[LAST]).as("the maximum").isEqualTo(40);
        assertThat(hour.values(Metric.KEYS, NOW)[LAST]).as("the mean").isEqualTo(20);
        assertThat(hour.values(Metric.KEYS, NOW)[LAST - 1]).as("unknown").isEqualTo(LastHour.UNKNOWN);
    }

    @Test
    void aValueExpiresAfterAnHourAndItsBucketIsReused() {
        hour.add(Metric.KEYS, 7, NOW, NOW);
        long later = NOW + LAST * LastHour.STEP_MILLIS;
        assertThat(hour.values(Metric.KEYS, later)[0]).isEqualTo(7);
        long tooLate = later + LastHour.STEP_MILLIS;
        assertThat(hour.values(Metric.KEYS, tooLate)).containsOnly(LastHour.UNKNOWN);
        hour.add(Metric.KEYS, 9, tooLate, tooLate);
        assertThat(hour.values(Metric.KEYS, tooLate)[LAST]).isEqualTo(9);
    }

    @Test
    void samplesOlderThanAnHourAreIgnored() {
        hour.add(Metric.FAILOVERS, 1, NOW - LastHour.STEPS * LastHour.STEP_MILLIS, NOW);
        assertThat(hour.values(Metric.FAILOVERS, NOW)).containsOnly(LastHour.UNKNOWN);
    }
}
