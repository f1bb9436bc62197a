package io.slotkeeper.core.detect;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.ProcessState;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class HeartbeatPacerTest {
    private final HeartbeatPacer pacer = new HeartbeatPacer(100);

    @Test
    void theIntervalDoublesForAnIdleNode() {
        report(1, ProcessState.UP);
        report(1500, ProcessState.UP);

        assertThat(intervalMillis(LeaseTiming.defaults(), 2000)).isEqualTo(100);
        assertThat(intervalMillis(LeaseTiming.defaults(), 2001)).isEqualTo(200);
    }

    @Test
    void theIntervalTriplesAfterThirtyIdleSeconds() {
        report(1, ProcessState.UP);
        pacer.onHeartbeatSent(49, 20_000_000_000L);

        assertThat(intervalMillis(LeaseTiming.defaults(), 30_000)).isEqualTo(200);
        assertThat(intervalMillis(LeaseTiming.defaults(), 30_001)).isEqualTo(300);
    }

    @Test
    void theShortProbeTimeoutAppliesOnlyAfterThirtyIdleSeconds() {
        report(1, ProcessState.UP);

        assertThat(pacer.probeTimeoutMillis(30_000_000_000L)).isEmpty();
        assertThat(pacer.probeTimeoutMillis(30_001_000_000L)).hasValue(50);
    }

    @Test
    void aDelayedHeartbeatPostponesTheLongestInterval() {
        report(1, ProcessState.UP);
        pacer.onHeartbeatSent(50, 40_000_000_000L);

        assertThat(intervalMillis(LeaseTiming.defaults(), 69_999)).isEqualTo(200);
        assertThat(intervalMillis(LeaseTiming.defaults(), 70_000)).isEqualTo(300);
    }

    @Test
    void aChangeRestoresTheShortInterval() {
        report(1, ProcessState.UP);
        report(5000, ProcessState.GONE);

        assertThat(intervalMillis(LeaseTiming.defaults(), 6000)).isEqualTo(100);
    }

    /**
     * The leader's Report command may repeatedly coincide with a heartbeat's probe. If that counted as a change, the
     * command would be sent even more often.
     */
    @Test
    void aProbeThatWasJustSentDoesNotCountAsAChange() {
        report(1, ProcessState.UP);
        reportUnanswered(40_000, 700);
        report(40_300, ProcessState.UP);

        assertThat(intervalMillis(LeaseTiming.defaults(), 40_400)).isEqualTo(300);
    }

    @Test
    void aProbeThatTimedOutCountsAsAChange() {
        report(1, ProcessState.UP);
        OptionalLong timeout = pacer.probeTimeoutMillis(40_000_000_000L);
        reportUnanswered(40_000, 1000 * timeout.orElseThrow());

        assertThat(intervalMillis(LeaseTiming.defaults(), 40_100)).isEqualTo(100);
    }

    /** A node that is down needs no urgent action, but its recovery must be reported quickly. */
    @Test
    void aNodeThatIsNotUpIsNeverIdle() {
        report(1, ProcessState.GONE);
        report(5000, ProcessState.GONE);

        assertThat(intervalMillis(LeaseTiming.defaults(), 6900)).isEqualTo(100);
    }

    /** For any lease length, the agent sends three heartbeats before it requests peer leases. */
    @Test
    void theLeaseLimitsTheInterval() {
        report(1, ProcessState.UP);

        assertThat(intervalMillis(LeaseTiming.ofLease(500), 9000)).isEqualTo(100);
        assertThat(intervalMillis(LeaseTiming.ofLease(8000), 9000)).isEqualTo(300);
    }

    @Test
    void aQuietAgentOmitsHeartbeatsOnlyWhileNothingChangesAndItsLeaseAllowsIt() {
        report(1, ProcessState.UP);
        assertThat(mayOmit(8000, 301)).isFalse();

        report(5000, ProcessState.UP);
        assertThat(mayOmit(8000, 7100)).isTrue();
        assertThat(mayOmit(8000, 7400)).isFalse();
        assertThat(mayOmit(1000, 5300)).isFalse();

        report(8000, ProcessState.GONE);
        assertThat(mayOmit(8000, 10_100)).isFalse();
    }

    private boolean mayOmit(long leaseMillis, long nowMillis) {
        return pacer.mayOmit(
                HeartbeatPacer.MAX_QUIET_MILLIS, Optional.of(LeaseTiming.ofLease(leaseMillis)), nowMillis * 1_000_000);
    }

    private long intervalMillis(LeaseTiming lease, long nowMillis) {
        return pacer.intervalMillis(lease, nowMillis * 1_000_000);
    }

    private void reportUnanswered(long atMillis, long silentMicros) {
        AgentReport up = Samples.report(1, "i1", atMillis, ProcessState.UP, Samples.primaryView(1));
        pacer.onReportSent(new AgentReport(
                up.identity(),
                up.sequence(),
                up.sentNanos(),
                up.process(),
                0,
                silentMicros,
                up.problem(),
                up.guardStatus(),
                up.nodeState()));
    }

    private void report(long atMillis, ProcessState process) {
        pacer.onReportSent(Samples.report(1, "i1", atMillis, process, Samples.primaryView(1)));
    }
}
