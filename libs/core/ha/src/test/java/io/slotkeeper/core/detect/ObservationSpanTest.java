package io.slotkeeper.core.detect;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ObservationSpanTest {
    private static final long MILLI = 1_000_000;

    private final ObservationSpan span = new ObservationSpan();

    @Test
    void growsWithRegularReportsAndRestartsAfterAStall() {
        span.onReport(0);
        span.onReport(300 * MILLI);
        assertThat(span.onReport(600 * MILLI)).isEqualTo(600_001);

        assertThat(span.onReport(1200 * MILLI)).isEqualTo(1);
        assertThat(span.onReport(1300 * MILLI)).isEqualTo(100_001);
    }
}
