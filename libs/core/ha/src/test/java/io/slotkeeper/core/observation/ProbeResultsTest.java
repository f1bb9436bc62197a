package io.slotkeeper.core.observation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.diagnosis.Views;
import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.Presence;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.TopologyAnomalies;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the results of probes of primary 1, which are sent by the leader and by the agent of replica 2. */
class ProbeResultsTest {
    private static final NodeId PRIMARY = Samples.id(1);
    private static final NodeId REPLICA = Samples.id(2);

    private final ProbeResults probes = new ProbeResults();

    @ParameterizedTest
    @CsvSource({
        "EXPECTED_NODE, true",
        "UNIDENTIFIED, true",
        "OTHER_SERVER, false",
        "NO_REPLY, false",
    })
    void aNodeIsReachableUnlessAnotherNodeOrNothingAnswers(Presence found, boolean reachable) {
        probes.onProbe(PRIMARY, found, at(0));
        probes.onPeerProbe(REPLICA, PRIMARY, found, Optional.of(linked()), at(0));
        assertThat(isReachable(at(0))).contains(reachable);
        assertThat(probes.isReachableFrom(REPLICA, PRIMARY, at(0))).contains(reachable);
        assertThat(isReachable(at(3000))).as("expired result").isEmpty();
        assertThat(probes.isReachableFrom(REPLICA, PRIMARY, at(3000))).isEmpty();
    }

    @Test
    void anAuthenticatedAgentProbeOverridesTheLeadersProbe() {
        probes.onProbe(PRIMARY, Presence.UNIDENTIFIED, at(0));
        probes.onPeerProbe(REPLICA, PRIMARY, Presence.OTHER_SERVER, Optional.of(linked()), at(0));
        assertThat(isReachable(at(0))).contains(false);
    }

    @Test
    void anAgentProbesSeveralNodesAtOnce() {
        probes.onPeerProbe(REPLICA, PRIMARY, Presence.OTHER_SERVER, Optional.of(linked()), at(0));
        probes.onPeerProbe(REPLICA, Samples.id(3), Presence.EXPECTED_NODE, Optional.of(linked()), at(0));
        assertThat(probes.isReachableFrom(REPLICA, PRIMARY, at(0))).contains(false);
        assertThat(probes.isReachableFrom(REPLICA, Samples.id(3), at(0))).contains(true);
    }

    /**
     * The process at the address requires an unknown password, so the cluster's own connections decide whether it is
     * the node.
     */
    @Test
    void anUnidentifiedProcessThatStaysDisconnectedFromTheReplicasIsNotTheNode() {
        for (int millis = 0; millis <= 6000; millis += 500) {
            probes.onProbe(PRIMARY, Presence.UNIDENTIFIED, at(millis));
            probes.onPeerProbe(REPLICA, PRIMARY, Presence.UNIDENTIFIED, Optional.of(disconnected()), at(millis));
            assertThat(isReachable(at(millis))).as("after %s ms", millis).contains(millis <= 5000);
        }
        probes.onPeerProbe(REPLICA, PRIMARY, Presence.UNIDENTIFIED, Optional.of(linked()), at(6100));
        assertThat(isReachable(at(6100))).contains(true);
    }

    private Optional<Boolean> isReachable(Moment now) {
        return probes.isReachable(PRIMARY, Samples.formed().map(), now);
    }

    private static ReportedNodeState linked() {
        return Views.nodeState(2);
    }

    private static ReportedNodeState disconnected() {
        ReportedNodeState v = Views.following(2, 1, false, true);
        return new ReportedNodeState(
                v.id(),
                v.runId(),
                v.serverVersion(),
                v.role(),
                v.primary(),
                v.replicationId(),
                v.offset(),
                v.linkUp(),
                v.synced(),
                v.keys(),
                v.configEpoch(),
                v.slots(),
                v.viewDigest(),
                v.knownNodes(),
                new TopologyAnomalies(List.of(), List.of(PRIMARY)),
                v.clusterOk(),
                v.fenced(),
                v.fullSyncBlocked(),
                v.configured(),
                v.config(),
                v.replicaRequirement(),
                v.resumePoint());
    }

    private static Moment at(long millis) {
        return new Moment(millis * 1_000_000, Samples.AT + millis);
    }
}
