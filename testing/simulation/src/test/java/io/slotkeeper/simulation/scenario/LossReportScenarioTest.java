package io.slotkeeper.simulation.scenario;

import static io.slotkeeper.simulation.scenario.FlawFixture.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.DecisionRecorded;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Flaw;
import io.slotkeeper.simulation.cluster.StagedCluster;
import io.slotkeeper.simulation.redis.Write;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * A primary restarts with old data. The leader saves the writes that can be saved, and reports every other loss in the
 * history.
 */
class LossReportScenarioTest {
    private static final String RESTARTED = "PRIMARY_RESTARTED";

    @Test
    void restartIsReportedWhileThePrimaryStillWaitsForAReplica() {
        StagedCluster cluster = withLossChecker(1);
        FakeAgent primary = cluster.primaryOf("s1");
        cluster.crash(cluster.replicasOf("s1").get(0));

        cluster.restartUnnoticed(primary, true);
        await(cluster, "the primary accepts writes", () -> cluster.acceptsWrites(primary));
        cluster.run(1000);

        assertThat(primary.node().syncHeld).isTrue();
        assertThat(entries(cluster, RESTARTED)).hasSize(1);
        cluster.dataInvariants().checkEnd();
    }

    @Test
    void restartIsReportedOnceAlthoughTheLeaderChanges() {
        StagedCluster cluster = withLossChecker(1);
        cluster.crash(cluster.replicasOf("s1").get(0));
        cluster.restartUnnoticed(cluster.primaryOf("s1"), true);
        await(
                cluster,
                "the restart is reported",
                () -> !entries(cluster, RESTARTED).isEmpty());

        cluster.changeLeader();
        cluster.run(3000);

        assertThat(entries(cluster, RESTARTED)).hasSize(1);
    }

    @Test
    void restartIsReportedByALeaderThatNeverSawThePreviousProcess() {
        StagedCluster cluster = withLossChecker(0);
        FakeAgent primary = cluster.primaryOf("s1");
        cluster.crash(primary);
        cluster.start(primary, true);
        cluster.restartCoordinators();

        await(cluster, "full syncs are enabled", () -> !primary.node().syncHeld);

        assertThat(entries(cluster, RESTARTED)).singleElement().asString().contains("It has 0 keys");
    }

    @Test
    void fullSyncsWaitForTheReportWhenItsProposalFails() {
        StagedCluster cluster = withLossChecker(0);
        FakeAgent primary = cluster.primaryOf("s1");
        cluster.log()
                .failNext(
                        record -> record instanceof DecisionRecorded decision
                                && decision.code().equals(RESTARTED),
                        false);

        cluster.restartUnnoticed(primary, true);
        await(cluster, "full syncs are enabled", () -> !primary.node().syncHeld);

        assertThat(entries(cluster, RESTARTED)).hasSize(1);
    }

    @Test
    void failoverFromAnUnverifiedPrimaryReportsAnUnknownLoss() {
        StagedCluster cluster = withLossChecker(1);
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        FakeAgent primary = restartFromOldRdbWithReplica(cluster, replica);

        cluster.crash(primary);
        await(cluster, "the replica is the primary", () -> cluster.primaryOf("s1") == replica);

        assertThat(entries(cluster, "PRIMARY_CRASHED"))
                .last()
                .satisfies(entry -> assertThat(entry.stats()).containsEntry("estimatedLossBytes", -1L));
        cluster.dataInvariants().checkEnd();
    }

    @Test
    void switchoverFromAnUnverifiedPrimaryIsRefused() {
        StagedCluster cluster = withLossChecker(1);
        restartFromOldRdbWithReplica(cluster, cluster.replicasOf("s1").get(0));

        long request = cluster.request(new PromotionRequest(ElectionKind.SWITCHOVER, "s1", Optional.empty(), 1000));

        assertThat(cluster.answer(request))
                .get()
                .isInstanceOfSatisfying(
                        Result.Refused.class,
                        refused -> assertThat(refused.code()).isEqualTo(RefusalCode.OPERATION_IN_PROGRESS));
    }

    @Test
    void replicaThatSyncedFromTheRestartedPrimaryIsNotPreferred() {
        StagedCluster cluster = withLossChecker(2);
        FakeAgent upToDate = cluster.replicasOf("s1").get(1);
        cluster.loseLeader();
        restartFromOldRdbWithReplica(cluster, cluster.replicasOf("s1").get(0));
        Write newest = upToDate.node().data;
        saveRdbs(upToDate);
        cluster.restartUnnoticed(upToDate, false);
        cluster.run(200);

        cluster.changeLeader();
        await(cluster, "the shard is healthy", () -> cluster.shard("s1").epoch() > 1 && cluster.isHealthy());

        assertThat(cluster.primaryOf("s1")).isSameAs(upToDate);
        assertThat(Write.holds(upToDate.node().data, newest)).isTrue();
    }

    @Test
    void operatorIsAskedWhenPrimaryAndReplicaEachHaveWritesAfterTheRdb() {
        StagedCluster cluster = withLossChecker(1);
        FakeAgent primary = cluster.primaryOf("s1");
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        saveRdbs(primary);
        assertThat(cluster.write(primary, 1)).isTrue();
        Write onlyOnReplica = replica.node().data;

        // Without an agent nothing fences the primary.
        primary.stop();
        cluster.redis().startsDuringOtherFault(true);
        cluster.restartUnnoticed(primary, false);
        await(cluster, "the primary accepts writes", () -> cluster.write(primary, 50));
        primary.restart();
        await(
                cluster,
                "the operator is asked",
                () -> !entries(cluster, "COPY_WITHHELD").isEmpty());

        assertThat(replica.node().data).isSameAs(onlyOnReplica);
    }

    @Test
    void newLeaderDoesNotFinishAnElectionWhoseEstimateIsOutdated() {
        StagedCluster cluster = withLossChecker(1);
        FakeAgent primary = cluster.primaryOf("s1");
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        saveRdbs(primary, replica);
        assertThat(cluster.write(primary, 10)).isTrue();
        cluster.run(500);
        cluster.delayNext(CommandType.PROMOTE, 60_000);
        cluster.crash(primary);
        await(cluster, "the election is open", () -> !cluster.allActive());
        cluster.loseLeader();
        cluster.crash(replica);
        cluster.start(primary, false);
        cluster.start(replica, false);
        cluster.run(200);

        cluster.changeLeader();
        cluster.run(10_000);

        assertThat(cluster.isHealthy()).isTrue();
        cluster.dataInvariants().checkEnd();
    }

    @Test
    void replicaIsNotOverwrittenWhileTheReportsOfItsHistoryGetLost() {
        StagedCluster cluster = withLossChecker(1);
        FakeAgent primary = cluster.primaryOf("s1");
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        primary.node().disk.backUp(primary.node());
        assertThat(cluster.write(primary, 10)).isTrue();
        cluster.run(2000);
        Write newest = replica.node().data;

        cluster.add(Flaw.DATA_NOT_TOLD);
        cluster.crashTogether(List.of(primary, replica));
        primary.node().disk.restore(primary.node());
        cluster.start(primary, false);
        cluster.start(replica, false);
        cluster.run(10_000);

        assertThat(replica.node().data).isSameAs(newest);
    }

    @Test
    void fullSyncsWaitForADataReportOfTheReplicaThatIsNewerThanTheRestart() {
        StagedCluster cluster = withLossChecker(1);
        FakeAgent primary = cluster.primaryOf("s1");
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        primary.node().disk.backUp(primary.node());
        // The last heartbeat that arrives reports the link as down, which it also is after the restart.
        replica.node().link.authFails = true;
        replica.node().link.disconnect();
        cluster.run(1500);
        cluster.isolateFromCoordinators(replica);
        replica.node().link.authFails = false;
        assertThat(cluster.write(primary, 10)).isTrue();
        cluster.run(1500);
        Write newest = replica.node().data;
        cluster.redis().startsDuringOtherFault(true);
        cluster.restoreUnnoticed(primary);
        cluster.run(1100);

        cluster.healNetwork();
        cluster.bus().report(replica);
        cluster.run(5000);

        assertThat(Write.holds(replica.node().data, newest)).isTrue();
    }

    @Test
    void operatorIsAskedWhenTheDemotedPrimaryFollowsNoNode() {
        StagedCluster cluster = withLossChecker(1);
        FakeAgent primary = cluster.primaryOf("s1");
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        primary.node().follow(replica.node().id());
        primary.node().primary = Optional.empty();

        cluster.run(5000);

        assertThat(entries(cluster, "PRIMARY_DEMOTED")).isEmpty();
        assertThat(cluster.leader().loop().overview(cluster.now()).text()).contains("`slotkeeper failover s1`");
        cluster.request(new PromotionRequest(ElectionKind.FAILOVER, "s1", Optional.empty(), 1000));
        await(cluster, "the replica accepts writes", () -> cluster.acceptsWrites(replica));
    }

    /** Saves an RDB on these nodes and disables AOF, so that they later restart with their current data. */
    private static void saveRdbs(FakeAgent... agents) {
        for (FakeAgent agent : agents) {
            agent.node().disk.appendOnly(false);
            agent.node().disk.save(agent.node());
        }
    }

    /** Both nodes load the same old RDB, so the replica resumes from the primary without a full sync. Returns the primary. */
    private static FakeAgent restartFromOldRdbWithReplica(StagedCluster cluster, FakeAgent replica) {
        FakeAgent primary = cluster.primaryOf("s1");
        saveRdbs(primary, replica);
        assertThat(cluster.write(primary, 10)).isTrue();
        cluster.crashTogether(List.of(primary, replica));
        cluster.start(primary, false);
        cluster.start(replica, false);
        cluster.run(200);
        assertThat(replica.node().role()).isEqualTo(NodeRole.REPLICA);
        assertThat(replica.node().replicationId()).isEqualTo(primary.node().replicationId());
        return primary;
    }

    /**
     * Returns one shard with the loss checker active. Its data has been stable long enough for the replication history
     * to be stored.
     */
    private static StagedCluster withLossChecker(int replicas) {
        StagedCluster cluster = StagedCluster.formed(1, replicas);
        cluster.run(2000);
        cluster.dataInvariants().begin();
        return cluster;
    }

    private static List<HistoryEntry> entries(StagedCluster cluster, String code) {
        return cluster.log().state().history().stream()
                .filter(entry -> entry.code().equals(code))
                .toList();
    }
}
