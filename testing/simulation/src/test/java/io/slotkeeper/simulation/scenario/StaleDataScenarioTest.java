package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import io.slotkeeper.simulation.redis.Release;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** A node that has restarted with older data must not replace newer data on another node. */
class StaleDataScenarioTest {
    /** Agents record the replication history in the data once a second. */
    private static final long HISTORY_UPDATE_MILLIS = 1200;

    private static final long COMMAND_DELAY_MILLIS = 500;

    @Test
    void aDelayedAllowSyncDoesNotApplyToTheNextProcess() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent primary = cluster.primaryOf("s1");
        cluster.dataInvariants().begin();
        primary.node().disk.appendOnly(false);
        primary.node().disk.save(primary.node());
        int sent = cluster.sent(AgentCommand.AllowSync.class).size();
        cluster.delayNext(CommandType.ALLOW_SYNC, COMMAND_DELAY_MILLIS);
        cluster.restartUnnoticed(primary, false);
        await(cluster, () -> cluster.sent(AgentCommand.AllowSync.class).size() > sent, 5000);

        assertReplicaSurvivesAnEmptyRestart(cluster);
    }

    /** Redis 6.2 keeps no replication history in its data, so the operator has to choose whose data is kept. */
    @Test
    void aDelayedOperatorDecisionToKeepThePrimaryDoesNotApplyToTheNextProcess() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        cluster.redis().release(Release.REDIS_6_2);
        FakeAgent primary = cluster.primaryOf("s1");
        cluster.dataInvariants().begin();
        cluster.crash(primary);
        cluster.loseLeader();
        cluster.run(30_000);
        cluster.start(primary, false);
        cluster.run(HISTORY_UPDATE_MILLIS);
        cluster.changeLeader();
        await(cluster, () -> status(cluster).contains("To keep the data of"), 10_000);
        int sent = cluster.sent(AgentCommand.AllowSync.class).size();
        cluster.delayNext(CommandType.ALLOW_SYNC, COMMAND_DELAY_MILLIS);
        cluster.request(new PromotionRequest(ElectionKind.FAILOVER, "s1", Optional.of(primary.name()), 1000));
        await(cluster, () -> cluster.sent(AgentCommand.AllowSync.class).size() > sent, 100);

        assertReplicaSurvivesAnEmptyRestart(cluster);
    }

    /** Both nodes restart from RDBs of the same offset, so they are in sync again. Only the other replica has the last writes. */
    @Test
    void aSwitchoverIsAbortedIfThePrimaryRestartsBeforeItsWritesArePaused() {
        StagedCluster cluster = StagedCluster.formed(1, 2);
        FakeAgent primary = cluster.primaryOf("s1");
        FakeAgent candidate = cluster.replicasOf("s1").get(0);
        cluster.dataInvariants().begin();
        for (FakeAgent agent : List.of(primary, candidate)) {
            agent.node().disk.appendOnly(false);
            agent.node().disk.save(agent.node());
        }
        assertThat(cluster.write(primary, 20)).isTrue();
        cluster.run(HISTORY_UPDATE_MILLIS);
        cluster.delayNext(CommandType.PAUSE_WRITES, 300);
        long request = cluster.request(
                new PromotionRequest(ElectionKind.SWITCHOVER, "s1", Optional.of(candidate.name()), 1000));
        await(cluster, () -> !cluster.sent(AgentCommand.PauseWrites.class).isEmpty(), 5000);

        cluster.crashTogether(List.of(primary, candidate));
        cluster.start(primary, false);
        cluster.start(candidate, false);

        await(cluster, () -> cluster.answer(request).isPresent(), 5000);
        assertThat(cluster.answer(request).orElseThrow())
                .isInstanceOfSatisfying(
                        Result.Refused.class,
                        refused -> assertThat(refused.text()).contains("the primary has restarted"));
        await(cluster, cluster::isHealthy, 20_000);
        assertThat(cluster.primaryOf("s1").node().keys()).isEqualTo(120);
        cluster.dataInvariants().checkEnd();
    }

    /** Both nodes restart with data of the same age. The successor then accepts writes, which its replication history does not show yet. */
    @Test
    void aRestartedSuccessorKeepsItsWritesWhenTheRestartedFormerPrimaryWinsByGossip() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent former = cluster.primaryOf("s1");
        FakeAgent successor = cluster.replicasOf("s1").get(0);
        cluster.run(HISTORY_UPDATE_MILLIS);
        successor.node().disk.backUp(successor.node());
        cluster.dataInvariants().begin();
        cluster.crash(former);
        await(cluster, () -> cluster.isActive("s1", 2), 1000);
        cluster.delayNext(CommandType.ALLOW_SYNC, 60_000);
        cluster.restoreUnnoticed(successor);
        await(cluster, () -> cluster.acceptsWrites(successor), 5000);
        assertThat(cluster.write(successor, 7)).isTrue();

        former.node().configEpoch = successor.node().currentEpoch + 5;
        former.node().currentEpoch = former.node().configEpoch;
        cluster.isolateFromCoordinators(former);
        cluster.start(former, false);
        await(
                cluster,
                () -> successor.node().follows(former.node()) && former.node().isFenced(),
                5000);
        cluster.healNetwork();

        await(cluster, cluster::isHealthy, 20_000);
        assertThat(cluster.primaryOf("s1")).as(cluster::trace).isSameAs(successor);
        assertThat(successor.node().keys()).isEqualTo(107);
        cluster.dataInvariants().checkEnd();
    }

    /** The primary restarts empty while {@code AllowSync} is in flight. There is no leader to fail it over before the command arrives. */
    private static void assertReplicaSurvivesAnEmptyRestart(StagedCluster cluster) {
        FakeAgent primary = cluster.primaryOf("s1");
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        cluster.loseLeader();
        cluster.run(10);
        cluster.restartUnnoticed(primary, true);

        cluster.run(2 * COMMAND_DELAY_MILLIS);
        assertThat(primary.node().syncHeld).as("full syncs are still blocked").isTrue();
        assertThat(replica.node().keys()).isEqualTo(100);

        cluster.changeLeader();
        await(cluster, () -> cluster.primaryOf("s1") == replica && cluster.isHealthy(), 20_000);
        assertThat(replica.node().keys()).isEqualTo(100);
        cluster.dataInvariants().checkEnd();
    }

    private static String status(StagedCluster cluster) {
        return cluster.leader().loop().overview(cluster.leader().now()).text();
    }

    private static void await(StagedCluster cluster, BooleanSupplier condition, long millis) {
        assertThat(cluster.runUntil(condition, millis)).as(cluster::trace).isTrue();
    }
}
