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
        assertThat(sampleTenTimes(runnablePerCore, 0)).isEqualTo(millis);
    }

    @Test
    void aBurstIsIgnoredButTriggersAnotherSample() {
        sampleTenTimes(1, 0);

        assertThat(share.sample(40, SECOND)).isZero();
        assertThat(share.isUnsettled()).isTrue();
        assertThat(share.sample(1, SECOND)).isZero();
        assertThat(share.isUnsettled()).isFalse();
    }

    @Test
    void aQueueThatKeepsEmptyingIsNoContention() {
        for (int i = 0; i < 100; i++) {
            assertThat(share.sample(i % 10 == 0 ? 1 : 6, i * SECOND)).isZero();
        }
    }

    @Test
    void contentionIsRememberedForTenSeconds() {
        sampleTenTimes(9, 0);
        assertThat(sampleTenTimes(1, 9 * SECOND)).isEqualTo(50);
        assertThat(sampleTenTimes(1, 10 * SECOND)).isZero();
    }

    @Test
    void contentionThatReturnsIsRememberedForHalfAMinute() {
        sampleTenTimes(9, -20 * SECOND);
        sampleTenTimes(1, -10 * SECOND);
        sampleTenTimes(9, 0);

        assertThat(sampleTenTimes(1, 29 * SECOND)).isEqualTo(50);
        assertThat(sampleTenTimes(1, 30 * SECOND)).isZero();
    }

    private long sampleTenTimes(double runnablePerCore, long now) {
        for (int i = 0; i < 9; i++) {
            share.sample(runnablePerCore, now);
        }
        return share.sample(runnablePerCore, now);
    }
}
