package io.slotkeeper.core.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.overview.NodeStatus;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ResumePoint;
import org.junit.jupiter.api.Test;

/** Tests the cluster status that operators and health probes receive. */
class OverviewTest {
    private static final Moment NOW = new Moment(1_000_000_000, Samples.AT);

    private final ControlLoop loop = new ControlLoop(ControlOptions.of(new ClusterSettings(2, 1)));
    private long sequence;

    @Test
    void aClusterWhosePrimaryRejectsClientsIsNotReady() {
        loop.step(new ControlEvent.StateReplaced(Samples.formed()), NOW);
        report(Samples.primaryView(4), 4);
        report(Samples.primaryView(1), 1);
        assertThat(loop.overview(NOW).ready()).isTrue();

        report(withClusterStateFail(Samples.primaryView(1)), 1);
        assertThat(loop.overview(NOW).ready()).isFalse();
        assertThat(loop.overview(NOW).text())
                .contains("rejects clients (cluster_state:fail) until it can reach a majority of the primaries.");
        assertThat(loop.overview(NOW).shards())
                .extracting(status -> status.refusal().isEmpty())
                .containsExactly(false, true);
    }

    @Test
    void nodesThatAreUpAndFollowTheirPrimaryAreInSync() {
        loop.step(new ControlEvent.StateReplaced(Samples.formed()), NOW);
        report(Samples.primaryView(1), 1);
        report(Samples.replicaView(2, 1), 2);
        report(Samples.primaryView(3), 3);
        report(Samples.primaryView(4), 4);
        report(null, 5, ProcessState.GONE);
        assertThat(loop.overview(NOW).nodes())
                .filteredOn(NodeStatus::isInSync)
                .extracting(NodeStatus::agent)
                .containsExactly("a1", "a2", "a4");
    }

    private void report(ReportedNodeState nodeState, int agent) {
        report(nodeState, agent, ProcessState.UP);
    }

    private void report(ReportedNodeState nodeState, int agent, ProcessState process) {
        loop.step(
                new ControlEvent.HeartbeatReceived(Heartbeat.of(
                        FeatureLevel.LATEST, Samples.report(agent, "i" + agent, ++sequence, process, nodeState))),
                NOW);
    }

    private static ReportedNodeState withClusterStateFail(ReportedNodeState nodeState) {
        return new ReportedNodeState(
                nodeState.id(),
                nodeState.runId(),
                nodeState.serverVersion(),
                nodeState.role(),
                nodeState.primary(),
                nodeState.replicationId(),
                nodeState.offset(),
                nodeState.linkUp(),
                nodeState.synced(),
                nodeState.keys(),
                nodeState.configEpoch(),
                nodeState.slots(),
                nodeState.viewDigest(),
                nodeState.knownNodes(),
                nodeState.anomalies(),
                false,
                nodeState.fenced(),
                nodeState.fullSyncBlocked(),
                nodeState.configured(),
                nodeState.config(),
                nodeState.replicaRequirement(),
                ResumePoint.UNKNOWN);
    }
}
