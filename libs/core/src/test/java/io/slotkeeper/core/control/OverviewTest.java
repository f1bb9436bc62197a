package io.slotkeeper.core.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.context.ControlEvent;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.fixture.Samples;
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

    private void report(ReportedNodeState view, int agent) {
        report(view, agent, ProcessState.UP);
    }

    private void report(ReportedNodeState view, int agent, ProcessState process) {
        loop.step(
                new ControlEvent.HeartbeatReceived(Heartbeat.of(
                        FeatureLevel.LATEST, Samples.report(agent, "i" + agent, ++sequence, process, view))),
                NOW);
    }

    private static ReportedNodeState withClusterStateFail(ReportedNodeState view) {
        return new ReportedNodeState(
                view.id(),
                view.runId(),
                view.serverVersion(),
                view.role(),
                view.primary(),
                view.replicationId(),
                view.offset(),
                view.linkUp(),
                view.synced(),
                view.keys(),
                view.configEpoch(),
                view.slots(),
                view.viewDigest(),
                view.knownNodes(),
                view.anomalies(),
                false,
                view.fenced(),
                view.fullSyncBlocked(),
                view.configured(),
                view.config(),
                view.replicaRequirement(),
                ResumePoint.UNKNOWN);
    }
}
