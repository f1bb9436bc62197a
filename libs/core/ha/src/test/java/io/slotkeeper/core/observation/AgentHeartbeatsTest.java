package io.slotkeeper.core.observation;

import static io.slotkeeper.core.protocol.SampleHeartbeats.bare;
import static io.slotkeeper.core.protocol.SampleHeartbeats.full;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.detect.FailureDetector;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.Heartbeat;
import org.junit.jupiter.api.Test;

class AgentHeartbeatsTest {
    private static final Node NODE = Samples.node(2);

    private final FailureDetector detector =
            new FailureDetector(ControlOptions.of(new ClusterSettings(2, 1)).detection());
    private final AgentHeartbeats heartbeats = new AgentHeartbeats(detector);

    private boolean receive(Heartbeat heartbeat, long millis) {
        Moment now = new Moment(millis * 1_000_000, millis);
        detector.onReport(heartbeat.report(), now);
        return heartbeats.accept(heartbeat, now);
    }

    @Test
    void anOlderHeartbeatAndOneOfASecondProcessAreIgnored() {
        assertThat(receive(full("i1", 5, 60), 0)).isTrue();
        assertThat(receive(bare("i1", 4), 10)).isFalse();
        assertThat(receive(bare("i2", 9), 20)).isFalse();
        assertThat(heartbeats.conditionOf(detector.session("a2").orElseThrow())).isPresent();
    }

    @Test
    void aHeartbeatCountsAlsoAfterAReplyHasOvertakenIt() {
        detector.onReport(bare("i1", 2).report(), new Moment(0, 0));
        assertThat(receive(full("i1", 1, 60), 1)).isTrue();
    }

    @Test
    void aRepeatedDataReportDoesNotCountAsNew() {
        receive(full("i1", 1, 60), 0);
        receive(full("i1", 2, 60), 100);
        assertThat(heartbeats.hasDataSince(NODE, 1)).isFalse();
        receive(full("i1", 3, 61), 200);
        assertThat(heartbeats.hasDataSince(NODE, 1)).isTrue();
    }

    @Test
    void onlyTheDataReportSurvivesAnAgentRestart() {
        receive(full("i1", 1, 60), 0);
        receive(bare("i2", 1), 1000);
        assertThat(heartbeats.dataOf(NODE, detector.session("a2"))).isPresent();
        assertThat(heartbeats.conditionOf(detector.session("a2").orElseThrow())).isEmpty();
    }

    @Test
    void reportedCapabilitiesOverrideTheVersion() {
        receive(bare("i1", 1), 0);
        assertThat(heartbeats.hasCapability(NODE, Capability.SLOT_RANGES)).isTrue();
        assertThat(heartbeats.hasCapability(NODE, Capability.VALKEY_CLUSTER)).isFalse();
        receive(full("i1", 2, 60), 100);
        assertThat(heartbeats.hasCapability(NODE, Capability.VALKEY_CLUSTER)).isTrue();
    }
}
