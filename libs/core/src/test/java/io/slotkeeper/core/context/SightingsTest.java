package io.slotkeeper.core.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.analysis.Views;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.TopologyAnomalies;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.Presence;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the results of probes of primary 1, which are sent by the leader and by the agent of replica 2. */
class SightingsTest {
    private static final NodeId PRIMARY = Samples.id(1);
    private static final NodeId REPLICA = Samples.id(2);

    private final ProbeResults sightings = new ProbeResults();

    @ParameterizedTest
    @CsvSource({
        "ITSELF, true",
        "SOMEBODY, true",
        "ANOTHER, false",
        "NOBODY, false",
    })
    void onlyAStrangerIsNotTheNode(Presence found, boolean there) {
        sightings.onProbe(PRIMARY, found, at(0));
        sightings.onPeerProbe(REPLICA, PRIMARY, found, Optional.of(linked()), at(0));
        assertThat(isReachable(at(0))).contains(there);
        assertThat(sightings.isReachableFrom(REPLICA, PRIMARY, at(0))).contains(there);
        assertThat(isReachable(at(3000))).as("expired result").isEmpty();
        assertThat(sightings.isReachableFrom(REPLICA, PRIMARY, at(3000))).isEmpty();
    }

    @Test
    void theLeaderBelievesTheAgentsThatMayLogIn() {
        sightings.onProbe(PRIMARY, Presence.SOMEBODY, at(0));
        sightings.onPeerProbe(REPLICA, PRIMARY, Presence.ANOTHER, Optional.of(linked()), at(0));
        assertThat(isReachable(at(0))).contains(false);
    }

    @Test
    void anAgentLooksForSeveralNodesAtOnce() {
        sightings.onPeerProbe(REPLICA, PRIMARY, Presence.ANOTHER, Optional.of(linked()), at(0));
        sightings.onPeerProbe(REPLICA, Samples.id(3), Presence.ITSELF, Optional.of(linked()), at(0));
        assertThat(sightings.isReachableFrom(REPLICA, PRIMARY, at(0))).contains(false);
        assertThat(sightings.isReachableFrom(REPLICA, Samples.id(3), at(0))).contains(true);
    }

    /**
     * The process at the address requires an unknown password, so the cluster's own connections decide whether it is
     * the node.
     */
    @Test
    void whoHasNoConnectionToItsReplicasForLongIsNotTheNode() {
        for (int millis = 0; millis <= 6000; millis += 500) {
            sightings.onProbe(PRIMARY, Presence.SOMEBODY, at(millis));
            sightings.onPeerProbe(REPLICA, PRIMARY, Presence.SOMEBODY, Optional.of(apart()), at(millis));
            assertThat(isReachable(at(millis))).as("after %s ms", millis).contains(millis <= 5000);
        }
        sightings.onPeerProbe(REPLICA, PRIMARY, Presence.SOMEBODY, Optional.of(linked()), at(6100));
        assertThat(isReachable(at(6100))).contains(true);
    }

    private Optional<Boolean> isReachable(Moment now) {
        return sightings.isReachable(PRIMARY, Samples.formed().map(), now);
    }

    private static ReportedNodeState linked() {
        return Views.view(2);
    }

    private static ReportedNodeState apart() {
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
