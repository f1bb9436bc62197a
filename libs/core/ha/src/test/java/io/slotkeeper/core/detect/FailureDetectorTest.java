package io.slotkeeper.core.detect;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.detect.FailureDetector.Verdict;
import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.ProcessState;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class FailureDetectorTest {
    private final FailureDetector detector = new FailureDetector(new DetectionSettings(1000, 10_000, 50));

    @Test
    void agentIsAliveUntilTheSilenceTimeoutExpires() {
        receive("i1", 1, 0);

        assertThat(detector.isAlive("a1", at(1000))).isTrue();
        assertThat(detector.isLost("a1", 0, at(1000))).isFalse();
        assertThat(detector.isAlive("a1", at(1001))).isFalse();
        assertThat(detector.isLost("a1", 0, at(1001))).isTrue();
    }

    @Test
    void agentWithoutAnyHeartbeatIsLostOnlyAfterTheGracePeriod() {
        assertThat(detector.isAlive("a1", at(0))).isFalse();
        assertThat(detector.isLost("a1", at(500).nanos(), at(10_500))).isFalse();
        assertThat(detector.isLost("a1", at(500).nanos(), at(10_501))).isTrue();
    }

    @Test
    void departedAgentIsLostUntilItsNextHeartbeat() {
        receive("i1", 1, 0);
        detector.onDeparted("a1");
        assertThat(detector.isLost("a1", 0, at(1))).isTrue();

        assertThat(receive("i1", 2, 2)).isEqualTo(Verdict.ACCEPTED);
        assertThat(detector.isAlive("a1", at(3))).isTrue();
    }

    @Test
    void olderReportsAreIgnored() {
        receive("i1", 5, 0);

        assertThat(receive("i1", 5, 10)).isEqualTo(Verdict.IGNORED);
        assertThat(receive("i1", 4, 10)).isEqualTo(Verdict.IGNORED);
        assertThat(detector.session("a1").orElseThrow().receivedNanos()).isZero();
    }

    @Test
    void secondProcessIsAnImpostorIfTheFirstKeepsSendingHeartbeats() {
        receive("i1", 1, 0);
        assertThat(receive("i2", 1, 50)).isEqualTo(Verdict.IGNORED);
        for (int millis = 100; millis <= 1000; millis += 100) {
            receive("i1", 1 + millis, millis);
            assertThat(receive("i2", millis, millis)).isEqualTo(Verdict.IGNORED);
        }
        receive("i1", 1101, 1100);

        assertThat(receive("i2", 2000, 1100)).isEqualTo(Verdict.IMPOSTOR);
        assertThat(detector.session("a1").orElseThrow().report().identity().instance())
                .isEqualTo("i1");
    }

    @Test
    void lateReportOfTheFormerProcessDoesNotDismissTheNewProcess() {
        receive("i1", 1, 0);
        assertThat(receive("i2", 1, 50)).isEqualTo(Verdict.IGNORED);
        receive("i1", 45, 480);

        assertThat(receive("i2", 2, 500)).isEqualTo(Verdict.IGNORED);
        assertThat(receive("i2", 3, 1181)).isEqualTo(Verdict.ACCEPTED);
    }

    /**
     * The new agent process has never held a lease, and the process that held one has exited. No agent would fence the
     * node.
     */
    @Test
    void leaseCountsAsUnenforcedWhileAnotherProcessUsesTheAgentsName() {
        receive("i1", 1, 0);
        assertThat(isLeaseEnforced()).isTrue();
        receive("i2", 1, 50);
        assertThat(isLeaseEnforced()).isFalse();
        receive("i1", 100, 100);
        assertThat(isLeaseEnforced()).isTrue();
    }

    private boolean isLeaseEnforced() {
        return detector.session("a1").orElseThrow().report().guardStatus().enforcesLease();
    }

    @Test
    void restartedAgentTakesItsNameOverAfterTheSilence() {
        receive("i1", 100, 0);

        assertThat(receive("i2", 1, 700)).isEqualTo(Verdict.IGNORED);
        assertThat(receive("i2", 2, 701)).isEqualTo(Verdict.ACCEPTED);
        assertThat(receive("i2", 3, 710)).isEqualTo(Verdict.ACCEPTED);
    }

    @Test
    void restartedAgentTakesItsNameOverAtOnceWhenTheFormerDeparted() {
        receive("i1", 100, 0);
        detector.onDeparted("a1");

        assertThat(receive("i2", 1, 1)).isEqualTo(Verdict.ACCEPTED);
    }

    @Test
    void forgottenAgentHasNoSession() {
        receive("i1", 1, 0);
        detector.forget("a1");

        assertThat(detector.session("a1")).isEmpty();
        assertThat(receive("i2", 1, 1)).isEqualTo(Verdict.ACCEPTED);
    }

    @Test
    void aQuietAgentIsLostOneSilenceTimeoutAfterItsMember() {
        receive("i1", 1, 0);
        hearFromMember("a1", 0);
        hearFromMember("a2", 1500);

        assertThat(detector.isAlive("a1", at(2500))).isTrue();
        assertThat(detector.isAlive("a1", at(2501))).isFalse();
    }

    @Test
    void aQuietAgentIsLostWhenItsOwnHeartbeatIsOverdue() {
        receive("i1", 1, 0);
        hearFromMember("a1", 0);
        hearFromMember("a2", 3000);

        assertThat(detector.isAlive("a1", at(3100))).isTrue();
        assertThat(detector.isAlive("a1", at(3101))).isFalse();
    }

    @Test
    void aQuietAgentKeepsItsNameBetweenItsHeartbeats() {
        receive("i1", 1, 0);
        hearFromMember("a1", 0);
        hearFromMember("a2", 1900);

        assertThat(receive("i2", 1, 2000)).isEqualTo(Verdict.IGNORED);
    }

    private void hearFromMember(String agent, long millis) {
        detector.onCondition(new NodeCondition(agent, "i1", new TreeMap<>()).withMember("db1", true), at(millis));
    }

    private Verdict receive(String instance, long sequence, long millis) {
        return detector.onReport(
                Samples.report(1, instance, sequence, ProcessState.UP, Samples.primaryView(1)), at(millis));
    }

    private static Moment at(long millis) {
        return new Moment(millis * 1_000_000, 0);
    }
}
