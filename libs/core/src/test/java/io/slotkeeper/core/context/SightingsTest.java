package io.slotkeeper.core.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.analysis.Views;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.LooseEnds;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Presence;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who answers at the address of primary 1, to the leader and to the agent of its replica 2. */
class SightingsTest {
    private static final NodeId PRIMARY = Samples.id(1);
    private static final NodeId REPLICA = Samples.id(2);

    private final Sightings sightings = new Sightings();

    @ParameterizedTest
    @CsvSource({
        "ITSELF, true",
        "SOMEBODY, true",
        "ANOTHER, false",
        "NOBODY, false",
    })
    void onlyAStrangerIsNotTheNode(Presence found, boolean there) {
        sightings.probed(PRIMARY, found, at(0));
        sightings.looked(REPLICA, PRIMARY, found, Optional.of(linked()), at(0));
        assertThat(isReachable(at(0))).contains(there);
        assertThat(sightings.sees(REPLICA, PRIMARY, at(0))).contains(there);
        assertThat(isReachable(at(3000))).as("old news").isEmpty();
        assertThat(sightings.sees(REPLICA, PRIMARY, at(3000))).isEmpty();
    }

    @Test
    void theLeaderBelievesTheAgentsThatMayLogIn() {
        sightings.probed(PRIMARY, Presence.SOMEBODY, at(0));
        sightings.looked(REPLICA, PRIMARY, Presence.ANOTHER, Optional.of(linked()), at(0));
        assertThat(isReachable(at(0))).contains(false);
    }

    @Test
    void anAgentLooksForSeveralNodesAtOnce() {
        sightings.looked(REPLICA, PRIMARY, Presence.ANOTHER, Optional.of(linked()), at(0));
        sightings.looked(REPLICA, Samples.id(3), Presence.ITSELF, Optional.of(linked()), at(0));
        assertThat(sightings.sees(REPLICA, PRIMARY, at(0))).contains(false);
        assertThat(sightings.sees(REPLICA, Samples.id(3), at(0))).contains(true);
    }

    /** It wants a password that nobody knows: then the cluster's own connections tell. */
    @Test
    void whoHasNoConnectionToItsReplicasForLongIsNotTheNode() {
        for (int millis = 0; millis <= 6000; millis += 500) {
            sightings.probed(PRIMARY, Presence.SOMEBODY, at(millis));
            sightings.looked(REPLICA, PRIMARY, Presence.SOMEBODY, Optional.of(apart()), at(millis));
            assertThat(isReachable(at(millis))).as("after %s ms", millis).contains(millis <= 5000);
        }
        sightings.looked(REPLICA, PRIMARY, Presence.SOMEBODY, Optional.of(linked()), at(6100));
        assertThat(isReachable(at(6100))).contains(true);
    }

    private Optional<Boolean> isReachable(Moment now) {
        return sightings.isReachable(PRIMARY, Samples.formed().map(), now);
    }

    private static NodeView linked() {
        return Views.view(2);
    }

    private static NodeView apart() {
        NodeView v = Views.following(2, 1, false, true);
        return new NodeView(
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
                new LooseEnds(List.of(), List.of(PRIMARY)),
                v.clusterOk(),
                v.fenced(),
                v.syncHeld(),
                v.configured(),
                v.config(),
                v.redundancy(),
                v.resumed());
    }

    private static Moment at(long millis) {
        return new Moment(millis * 1_000_000, Samples.AT + millis);
    }
}
