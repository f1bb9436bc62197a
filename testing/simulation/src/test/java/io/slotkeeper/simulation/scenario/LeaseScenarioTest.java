package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Flaw;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which node serves, is fenced or is promoted as leases expire, and when. The invariants are checked after every
 * step.
 */
class LeaseScenarioTest {
    @Test
    void idleClusterKeepsItsLeases() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        cluster.run(30_000);

        assertThat(cluster.effects(Effect.Promoted.class)).isEmpty();
        assertThat(cluster.agents()).noneMatch(agent -> agent.node().isFenced());
    }

    @Test
    void isolatedPrimaryStopsBeforeAnotherIsPromoted() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        FakeAgent old = cluster.primaryOf("s1");
        cluster.isolate(old);
        long start = cluster.nanos();

        assertThat(cluster.runUntil(() -> !cluster.acceptsWrites(old), 200)).isTrue();
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") != old, 1500)).isTrue();
        assertThat((cluster.nanos() - start) / 1_000_000)
                .as("milliseconds from the partition to a writable shard")
                .isBetween(200L, 300L);
        assertThat(cluster.runUntil(() -> old.node().isFenced(), 4200)).isTrue();
        cluster.healNetwork();
        assertThat(cluster.runUntil(cluster::isReady, 5000)).isTrue();
        assertThat(cluster.runUntil(() -> !old.node().isFenced(), 2000)).isTrue();
    }

    @Test
    void primaryCutOffOnlyFromTheCoordinatorsKeepsServing() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        FakeAgent old = cluster.primaryOf("s1");
        cluster.isolateFromCoordinators(old);
        cluster.run(20_000);

        assertThat(cluster.write(old, 1)).isTrue();
        assertThat(cluster.primaryOf("s1")).isEqualTo(old);
        assertThat(cluster.effects(Effect.ReportEvent.class).map(Effect.ReportEvent::code))
                .contains("PARTITION_POLICY");
    }

    @Test
    void policyReplacesAPartitionedPrimaryWhenItsPeerLeasesExpire() {
        StagedCluster cluster = StagedCluster.formed(1, 1, true);
        FakeAgent old = cluster.primaryOf("s1");
        cluster.isolateFromCoordinators(old);

        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") != old, 5000)).isTrue();
        assertThat(cluster.write("s1", 1)).isTrue();
        assertThat(cluster.write(old, 1)).isFalse();
    }

    @Test
    void losingAllCoordinatorsStopsNoShard() {
        StagedCluster cluster = StagedCluster.formed(3, 2);
        cluster.stopCoordinators();
        for (int i = 0; i < 120; i++) {
            cluster.run(500);
            assertThat(cluster.map().shards()).allMatch(shard -> cluster.write(shard.id(), 1));
        }
        cluster.healNetwork();
        cluster.run(5000);

        assertThat(cluster.effects(Effect.Promoted.class)).isEmpty();
        assertThat(cluster.isReady()).isTrue();
    }

    @Test
    void withoutCoordinatorsOneSilentReplicaStopsWrites() {
        StagedCluster cluster = StagedCluster.formed(1, 2);
        cluster.stopCoordinators();
        cluster.replicasOf("s1").get(0).stop();
        cluster.run(3000);

        assertThat(cluster.write("s1", 1)).isFalse();
    }

    @Test
    void peerLeaseForACrashedPrimaryDoesNotDelayFailover() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent old = cluster.primaryOf("s1");
        cluster.isolateFromCoordinators(old);
        cluster.run(900);
        cluster.healNetwork();
        cluster.run(150);
        cluster.crash(old);

        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") != old, 20)).isTrue();
    }

    @Test
    void stoppedPrimaryIsKilledAndReplaced() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent old = cluster.primaryOf("s1");
        cluster.stopProcess(old);
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") != old, FakeAgent.HANG_AFTER_MILLIS + 150))
                .isTrue();
        assertThat(old.node().isUp()).isFalse();
    }

    @Test
    void busyPrimaryIsWaitedFor() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent old = cluster.primaryOf("s1");
        cluster.hang(old, true);
        cluster.run(10_000);
        cluster.hang(old, false);
        cluster.run(1000);

        assertThat(cluster.primaryOf("s1")).isEqualTo(old);
        assertThat(cluster.write(old, 1)).isTrue();
    }

    @Test
    void aNewLeaderUsesTheTimersThatItsPredecessorHadArmed() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent old = cluster.primaryOf("s1");
        cluster.loseLeader();
        cluster.isolate(old);
        cluster.run(1100);
        cluster.changeLeader();

        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") != old, 300)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.991, 1.009})
    void clocksOfDifferentRatesChangeNothing(double rate) {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        cluster.agents().forEach(agent -> agent.clockRate(rate));
        cluster.run(5000);
        FakeAgent old = cluster.primaryOf("s1");
        cluster.isolate(old);

        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") != old, 3000)).isTrue();
    }

    @Test
    void aCommandFromADeposedLeaderIsRejected() {
        FakeAgent elected = deliverPromoteFromDeposedLeader();

        assertThat(elected.node().role()).isEqualTo(NodeRole.REPLICA);
    }

    @Test
    void executingACommandFromADeposedLeaderViolatesAnInvariant() {
        assertThatThrownBy(() -> deliverPromoteFromDeposedLeader(Flaw.STALE_TERM_OBEYED))
                .hasMessageContaining("accept");
    }

    /**
     * A leader sends Promote and is deposed without noticing. The next leader completes the election and then switches
     * the shard over. The old command arrives only after that.
     */
    private static FakeAgent deliverPromoteFromDeposedLeader(Flaw... flaws) {
        StagedCluster cluster = StagedCluster.formed(1, 2);
        for (Flaw flaw : flaws) {
            cluster.add(flaw);
        }
        FakeAgent crashed = cluster.primaryOf("s1");
        List<FakeAgent> replicas = cluster.replicasOf("s1");
        cluster.delayNext(CommandType.PROMOTE, 1900);
        cluster.crash(crashed);
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 1000))
                .isTrue();
        cluster.changeLeaderUnnoticed();
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") != crashed && cluster.allActive(), 500))
                .isTrue();
        FakeAgent elected = cluster.primaryOf("s1");
        FakeAgent next = elected == replicas.get(0) ? replicas.get(1) : replicas.get(0);
        cluster.run(500);
        cluster.request(new PromotionRequest(ElectionKind.SWITCHOVER, "s1", Optional.of(next.name()), 2000));
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") == next && cluster.allActive(), 500))
                .isTrue();
        cluster.run(2000);
        return elected;
    }
}
