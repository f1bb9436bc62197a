package io.slotkeeper.core.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.ProcessState;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Times are milliseconds on the leader's clock. A lease has certainly expired 1275.3 ms after the leader received its
 * heartbeat.
 */
class LeaseGrantsTest {
    private static final long EXPIRED_MILLIS = 1276;

    private static final LeaseTiming DEFAULT_TIMING = LeaseTiming.defaults();

    private LeaseGrants grants = new LeaseGrants(DEFAULT_TIMING, at(0));
    private long number;

    @Test
    void aRoundCoversOnlyHeartbeatsThatArrivedBeforeIt() {
        long round = grants.begin(++number, List.of(session(1, 10)), at(20));

        assertThat(grants.onConfirmed(round)).containsExactly(session(1, 10));
        assertThat(grants.onConfirmed(round)).as("a second time").isEmpty();
    }

    @Test
    void confirmationOfAnotherRoundCoversNothing() {
        long first = grants.begin(++number, List.of(session(1, 10)), at(20));
        grants.onUnconfirmed(first);
        long second = grants.begin(++number, List.of(session(1, 110)), at(120));

        assertThat(grants.onConfirmed(first)).isEmpty();
        assertThat(grants.onConfirmed(second)).hasSize(1);
    }

    @Test
    void confirmationOfAnEarlierLeadershipCoversNothing() {
        long round = grants.begin(++number, List.of(session(1, 10)), at(20));
        grants = new LeaseGrants(DEFAULT_TIMING, at(30));
        grants.begin(++number, List.of(session(1, 10)), at(40));

        assertThat(grants.onConfirmed(round)).isEmpty();
    }

    @Test
    void aConfirmationAppliesOnlyToAgentProcessesSeenBeforeIt() {
        AgentSession original = session(1, 10);
        long round = grants.begin(++number, List.of(original), at(20));
        assertThat(grants.isConfirmedFor(original)).isFalse();
        grants.onConfirmed(round);
        assertThat(grants.isConfirmedFor(original)).isTrue();
        AgentSession restarted = new AgentSession(
                Samples.report(1, "i2", 1, ProcessState.UP, Samples.primaryView(1)), at(30).nanos(), 0, false);
        assertThat(grants.isConfirmedFor(restarted)).isFalse();
        grants = new LeaseGrants(DEFAULT_TIMING, at(40));
        assertThat(grants.isConfirmedFor(original)).as("by the next leadership").isFalse();
    }

    @Test
    void oneRoundAtATime() {
        assertThat(grants.mayBegin(at(1))).isTrue();
        long round = grants.begin(++number, List.of(), at(1));
        assertThat(grants.mayBegin(at(2001))).isFalse();
        assertThat(grants.mayBegin(at(2002))).as("the round was lost").isTrue();
        grants.onConfirmed(round);
        assertThat(grants.mayBegin(at(2))).isTrue();
    }

    @Test
    void aNewLeaderAssumesThatEveryLeaseIsValid() {
        grants = new LeaseGrants(DEFAULT_TIMING, at(5000));

        assertThat(grants.isExpired("a1", at(5000 + EXPIRED_MILLIS - 1))).isFalse();
        assertThat(grants.isExpired("a1", at(5000 + EXPIRED_MILLIS))).isTrue();
    }

    @Test
    void aLeaseExpiresRelativeToItsLatestHeartbeat() {
        grants.onGranted(session(1, 9000), DEFAULT_TIMING);
        grants.onGranted(session(1, 8000), DEFAULT_TIMING);

        assertThat(grants.isExpired("a1", at(9000 + EXPIRED_MILLIS - 1))).isFalse();
        assertThat(grants.remainingMillis("a1", at(9000 + EXPIRED_MILLIS - 1))).isEqualTo(1);
        assertThat(grants.isExpired("a1", at(9000 + EXPIRED_MILLIS))).isTrue();
        assertThat(grants.isExpired("a2", at(9000)))
                .as("an agent that never had a lease")
                .isTrue();
    }

    /** A lease of 4 s has expired after 4 s, plus 1 s for the fence, plus the allowed clock drift. */
    @Test
    void theLeaderWaitsForTheLongestGrantedLease() {
        grants.onGranted(session(1, 9000), DEFAULT_TIMING.atLeast(4000));
        grants.onGranted(session(1, 9100), DEFAULT_TIMING);
        assertThat(grants.isExpired("a1", at(9000 + 5100))).isFalse();
        assertThat(grants.isExpired("a1", at(9000 + 5102))).isTrue();

        grants = new LeaseGrants(DEFAULT_TIMING.atLeast(4000), at(20_000));
        assertThat(grants.isExpired("a1", at(20_000 + 5100))).isFalse();
        assertThat(grants.isExpired("a1", at(20_000 + 5102))).isTrue();
    }

    @Test
    void promotedPrimaryServesWithoutALeaseAtFirst() {
        grants.recordLease("a2", at(7000).nanos(), DEFAULT_TIMING);

        assertThat(grants.isExpired("a2", at(7000 + EXPIRED_MILLIS - 1))).isFalse();
    }

    private static Moment at(long millis) {
        return new Moment(millis * 1_000_000, 0);
    }

    private static AgentSession session(int number, long receivedMillis) {
        return new AgentSession(
                Samples.report(number, "i1", 1, ProcessState.UP, Samples.primaryView(number)),
                receivedMillis * 1_000_000,
                0,
                false);
    }
}
