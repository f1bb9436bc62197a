package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A replica is promoted based on the data that it holds at that moment, not on its last heartbeat. */
class CandidateScenarioTest {

    private final StagedCluster cluster = StagedCluster.formed(1, 1);
    private final FakeAgent old = cluster.primaryOf("s1");
    private final FakeAgent replica = cluster.replicasOf("s1").get(0);

    @Test
    void aCandidateThatRestartsEmptyWhilePromoteIsInFlightIsNotPromoted() {
        cluster.delayNext(CommandType.PROMOTE, 20);
        cluster.crash(old);
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 50))
                .isTrue();
        cluster.coordinators().forEach(each -> each.process().pause(50));
        cluster.restartUnnoticed(replica, true);

        cluster.run(1000);
        assertThat(replica.node().role()).isEqualTo(NodeRole.REPLICA);

        cluster.start(old, false);
        assertThat(cluster.runUntil(cluster::isHealthy, 20_000)).isTrue();
        assertThat(cluster.primaryOf("s1").node().keys()).isEqualTo(100);
    }

    /** A promotion that failed for the previous process does not exclude the restarted one. */
    @Test
    void aCandidateThatRestartsWithItsDataIsNotExcluded() {
        cluster.delayNext(CommandType.PROMOTE, 20);
        cluster.restartUnnoticed(old, true);
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 500))
                .isTrue();
        cluster.restartUnnoticed(replica, false);

        assertThat(cluster.runUntil(() -> replica.node().role() == NodeRole.PRIMARY, 1000))
                .as(cluster::trace)
                .isTrue();
        assertThat(replica.node().keys()).isEqualTo(100);
    }

    @Test
    void aReplicaThatSyncedAfterItsLastHeartbeatIsPromotedAtOnce() {
        cluster.crash(replica);
        cluster.run(1000);
        long startNanos = cluster.nanos();
        cluster.redis().start(replica.node(), false);
        assertThat(cluster.redis().nodeState(replica.node()).synced()).isTrue();

        cluster.crash(old);

        assertThat(cluster.runUntil(() -> replica.node().role() == NodeRole.PRIMARY, 1000))
                .isTrue();
        assertThat(Duration.ofNanos(cluster.nanos() - startNanos)).isLessThan(Duration.ofMillis(5));
    }
}
