package io.slotkeeper.core.lease;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CpuShareTest {
    private static final long SECOND = 1_000_000_000;

    private final CpuShare share = new CpuShare();

    @ParameterizedTest
    @CsvSource({"4, 0", "4.5, 100", "8.5, 50", "16.5, 25", "500, 25"})
    void aLongerRunQueueMeansASmallerShare(double runnablePerCore, long millis) {
        assertThat(sampleThreeTimes(runnablePerCore, 0)).isEqualTo(millis);
    }

    @Test
    void aBurstIsIgnoredButTriggersAnotherSample() {
        sampleThreeTimes(1, 0);

        assertThat(share.sample(40, SECOND)).isZero();
        assertThat(share.isUnsettled()).isTrue();
        assertThat(share.sample(1, SECOND)).isZero();
        assertThat(share.isUnsettled()).isFalse();
    }

    @Test
    void contentionIsRememberedForTenSeconds() {
        sampleThreeTimes(9, 0);
        assertThat(sampleThreeTimes(1, 9 * SECOND)).isEqualTo(50);
        assertThat(sampleThreeTimes(1, 10 * SECOND)).isZero();
    }

    @Test
    void contentionThatReturnsIsRememberedForHalfAMinute() {
        sampleThreeTimes(9, -20 * SECOND);
        sampleThreeTimes(1, -10 * SECOND);
        sampleThreeTimes(9, 0);

        assertThat(sampleThreeTimes(1, 29 * SECOND)).isEqualTo(50);
        assertThat(sampleThreeTimes(1, 30 * SECOND)).isZero();
    }

    private long sampleThreeTimes(double runnablePerCore, long now) {
        share.sample(runnablePerCore, now);
        share.sample(runnablePerCore, now);
        return share.sample(runnablePerCore, now);
    }
}
