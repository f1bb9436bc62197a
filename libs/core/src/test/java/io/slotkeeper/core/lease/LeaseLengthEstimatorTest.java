package io.slotkeeper.core.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.protocol.ProcessState;
import org.junit.jupiter.api.Test;

/** Times are milliseconds on the leader's clock. The configured lease is 1000 ms. */
class LeaseLengthEstimatorTest {
    private long now = 10_000;
    private long sequence;
    private long lagMillis;
    private final LeaseLengthEstimator estimator = new LeaseLengthEstimator(1000, 0, at(0), at(now));

    @Test
    void timelyRenewalsKeepTheLease() {
        for (int i = 0; i < 5000; i++) {
            renew("i1", 100);
        }
        assertThat(estimator.desiredMillis()).isEqualTo(1000);
    }

    @Test
    void lateRenewalsDoubleTheLeaseUpToEightTimesItsLength() {
        renew("i1", 100);
        renew("i1", 500);
        assertThat(estimator.desiredMillis()).isEqualTo(1000);
        renew("i1", 501);
        assertThat(estimator.desiredMillis()).isEqualTo(2000);
        renew("i1", 900);
        assertThat(estimator.desiredMillis())
                .as("on time for a lease of two seconds")
                .isEqualTo(2000);
        for (int i = 0; i < 10; i++) {
            renew("i1", 5000);
        }
        assertThat(estimator.desiredMillis()).isEqualTo(8000);
    }

    @Test
    void theLeaseShrinksStepByStep() {
        renew("i1", 100);
        renew("i1", 600);
        renew("i1", 1100);
        assertThat(estimator.desiredMillis()).isEqualTo(4000);
        renewSteadily(LeaseLengthEstimator.STEADY_MILLIS - 200);
        assertThat(estimator.desiredMillis()).isEqualTo(4000);
        renewSteadily(400);
        assertThat(estimator.desiredMillis()).isEqualTo(2000);
        renewSteadily(LeaseLengthEstimator.STEADY_MILLIS + 200);
        assertThat(estimator.desiredMillis()).isEqualTo(1000);
    }

    @Test
    void aLeaseThatShrankTooEarlyIsHeldLongerUntilFiveMinutesAreCalm() {
        renew("i1", 100);
        assertThat(millisToRecover()).isEqualTo(LeaseLengthEstimator.STEADY_MILLIS);
        assertThat(millisToRecover()).isEqualTo(40_000);
        assertThat(millisToRecover()).isEqualTo(LeaseLengthEstimator.MAX_STEADY_MILLIS);
        assertThat(millisToRecover()).isEqualTo(LeaseLengthEstimator.MAX_STEADY_MILLIS);
        renewSteadily(300_000);
        assertThat(millisToRecover()).isEqualTo(LeaseLengthEstimator.STEADY_MILLIS);
    }

    @Test
    void theCeilingDoesNotShrinkWithTheSetting() {
        assertThat(LeaseLengthEstimator.maxMillis(500)).isEqualTo(8000);
        assertThat(LeaseLengthEstimator.maxMillis(2000)).isEqualTo(16_000);
    }

    @Test
    void aNetworkOutageDoesNotLengthenTheLease() {
        renew("i1", 100);
        sequence += 29;
        renew("i1", 3000);
        assertThat(estimator.desiredMillis()).isEqualTo(1000);
    }

    /** The heartbeats arrived in time, but the leader was stalled and did not read them. */
    @Test
    void aLeaderStallLengthensTheLease() {
        renew("i1", 100);
        sequence += 29;
        lagMillis = 2900;
        renew("i1", 3000);
        assertThat(estimator.desiredMillis()).isEqualTo(2000);
    }

    @Test
    void anAgentRestartDoesNotCountAsALateRenewal() {
        renew("i1", 100);
        renew("i2", 700);
        renew("i3", 700);
        assertThat(estimator.desiredMillis()).isEqualTo(1000);
    }

    @Test
    void aNewLeaderStartsWithTheLeaseFromTheLog() {
        assertThat(new LeaseLengthEstimator(1000, 4000, at(0), at(0)).desiredMillis())
                .isEqualTo(4000);
    }

    /** Delays one renewal, and returns how long the lease then stays longer. */
    private long millisToRecover() {
        renew("i1", 600);
        long since = now;
        while (estimator.desiredMillis() > 1000) {
            renew("i1", 100);
        }
        return now - since;
    }

    private void renewSteadily(long millis) {
        for (long passed = 0; passed < millis; passed += 100) {
            renew("i1", 100);
        }
    }

    /** Simulates a heartbeat that the leader receives and acknowledges immediately. */
    private void renew(String instance, long afterMillis) {
        now += afterMillis;
        estimator.onRenewal(
                new AgentSession(
                        Samples.report(1, instance, ++sequence, ProcessState.UP, Samples.primaryView(1)),
                        at(now).nanos(),
                        0,
                        false),
                lagMillis,
                at(now));
    }

    private static Moment at(long millis) {
        return new Moment(millis * 1_000_000, 0);
    }
}
