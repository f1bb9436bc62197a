package io.slotkeeper.core.lease;

import static io.slotkeeper.proptest.Generators.ints;
import static io.slotkeeper.proptest.Generators.longs;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.proptest.Property;
import org.junit.jupiter.api.Test;

class LeaseTimingTest {
    @Test
    void everyRuleIsChecked() {
        assertRefused(249, 90, 75, 10, "lease");
        assertRefused(60_001, 400, 250, 10, "lease");
        assertRefused(1000, 400, 49, 10, "fence-within");
        assertRefused(1000, 400, 1001, 10, "fence-within");
        assertRefused(1000, 0, 250, 10, "ask-before");
        assertRefused(1000, 1000, 250, 10, "ask-before");
        assertRefused(1000, 400, 250, 101, "clock-drift");
        assertRefused(1000, 400, 250, -1, "clock-drift");
        assertThat(new LeaseTiming(1000, 700, 1000, 0).expiredAfterNanos()).isEqualTo(1_000_000_000);
    }

    /**
     * Checks the part of the safety argument that depends on clock drift: a wait on the fastest clock outlasts a lease
     * on the slowest clock.
     */
    @Test
    void waitOutlastsTheLeaseForAnyTwoClocks() {
        Property.check(1000, input -> {
            long lease = input.draw("lease", longs(500, 60_000));
            int drift = input.draw("drift", ints(0, 100));
            int holder = input.draw("holder", ints(-100, 100));
            int waiter = input.draw("waiter", ints(-100, 100));
            LeaseTiming timing = new LeaseTiming(lease, 150, 50, drift);
            double slowestHolder = timing.leaseNanos() / rate(Math.max(-drift, Math.min(drift, holder)));
            double shortestWait = timing.expiredAfterNanos() / rate(Math.max(-drift, Math.min(drift, waiter)));

            assertThat(shortestWait).isGreaterThanOrEqualTo(slowestHolder - 1);
        });
    }

    private static double rate(int permille) {
        return 1 + permille / 1000.0;
    }

    private static void assertRefused(long lease, long ask, long fence, int drift, String rule) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new LeaseTiming(lease, ask, fence, drift))
                .withMessageStartingWith(rule);
    }
}
