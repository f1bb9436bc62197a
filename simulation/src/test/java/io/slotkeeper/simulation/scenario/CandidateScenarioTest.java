package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.OrderType;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A replica is promoted for what it holds at that moment, not for what it last reported. */
class CandidateScenarioTest {

    private final StagedCluster cluster = StagedCluster.formed(1, 1);
    private final FakeAgent old = cluster.primaryOf("s1");
    private final FakeAgent replica = cluster.replicasOf("s1").get(0);

    @Test
    void oneThatRestartsEmptyWhileTheOrderIsOnItsWayIsNotPromoted() {
        cluster.delayNext(OrderType.PROMOTE, 20);
        cluster.crash(old);
        assertThat(cluster.runUntil(() -> !cluster.sent(Order.Promote.class).isEmpty(), 50))
                .isTrue();
        cluster.coordinators().forEach(each -> each.process().pause(50));
        cluster.restartUnseen(replica, true);

        cluster.run(1000);
        assertThat(replica.node().role()).isEqualTo(NodeRole.REPLICA);

        cluster.start(old, false);
        assertThat(cluster.runUntil(cluster::isWell, 20_000)).isTrue();
        assertThat(cluster.primaryOf("s1").node().keys()).isEqualTo(100);
    }

    @Test
    void oneThatIsInSyncSinceItsLastReportTakesOverAtOnce() {
        cluster.crash(replica);
        cluster.run(1000);
        long heard = cluster.nanos();
        cluster.redis().start(replica.node(), false);
        assertThat(cluster.redis().view(replica.node()).synced()).isTrue();

        cluster.crash(old);

        assertThat(cluster.runUntil(() -> replica.node().role() == NodeRole.PRIMARY, 1000))
                .isTrue();
        assertThat(Duration.ofNanos(cluster.nanos() - heard)).isLessThan(Duration.ofMillis(5));
    }
}
