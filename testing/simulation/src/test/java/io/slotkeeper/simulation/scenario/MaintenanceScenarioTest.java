package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.Maintenance;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.MaintenanceResult;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.PromotionResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests maintenance pauses, and draining nodes for a restart. */
class MaintenanceScenarioTest {
    private static final long TIMEOUT = PromotionRequest.DEFAULT_TIMEOUT_MILLIS;

    private static MaintenanceResult submit(StagedCluster cluster, MaintenanceRequest request) {
        long id = cluster.request(request);
        assertThat(cluster.runUntil(() -> cluster.maintenanceAnswer(id).isPresent(), 5000))
                .isTrue();
        return cluster.maintenanceAnswer(id).orElseThrow();
    }

    private static MaintenanceResult.Done done(StagedCluster cluster, MaintenanceRequest request) {
        MaintenanceResult result = submit(cluster, request);
        assertThat(result).isInstanceOf(MaintenanceResult.Done.class);
        return (MaintenanceResult.Done) result;
    }

    private static RefusalCode refusal(StagedCluster cluster, MaintenanceRequest request) {
        MaintenanceResult result = submit(cluster, request);
        assertThat(result).isInstanceOf(Result.Refused.class);
        return ((Result.Refused) result).code();
    }

    private static MaintenanceRequest pause(String shard, long millis) {
        return new MaintenanceRequest.Pause(shard, millis, "new kernel");
    }

    private static MaintenanceRequest drain(FakeAgent agent) {
        return new MaintenanceRequest.Drain(agent.name(), TIMEOUT, false);
    }

    private static List<String> codes(StagedCluster cluster) {
        return cluster.log().state().history().stream()
                .map(entry -> entry.code())
                .toList();
    }

    @Test
    void failoverWaitsDuringAPauseAndRunsRightAfterIt() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeAgent old = cluster.primaryOf("s1");
        assertThat(done(cluster, pause(Maintenance.CLUSTER, 600_000)).leftMillis())
                .isEqualTo(600_000);
        cluster.crash(old);
        cluster.run(20_000);
        assertThat(cluster.primaryOf("s1")).isEqualTo(old);
        assertThat(codes(cluster)).contains("MAINTENANCE_PAUSE");
        assertThat(cluster.effects(Effect.ReportEvent.class).map(Effect.ReportEvent::code))
                .contains("MAINTENANCE_PAUSE");
        assertThat(cluster.leader().loop().overview(cluster.now()).pauses())
                .singleElement()
                .satisfies(pause -> assertThat(pause.remainingMillis()).isBetween(570_000L, 590_000L));

        done(cluster, new MaintenanceRequest.Resume(Maintenance.CLUSTER));
        assertThat(cluster.runUntil(() -> cluster.write("s1", 1), 300)).isTrue();
    }

    /** The manual failover that the history suggests during a pause must work, however the primary was lost. */
    @ParameterizedTest
    @ValueSource(strings = {"process", "host", "hangs", "busy"})
    void aLostPrimaryIsReplacedOnRequestDuringAPause(String lost) {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent old = cluster.primaryOf("s1");
        done(cluster, pause(Maintenance.CLUSTER, 600_000));
        switch (lost) {
            case "process" -> cluster.crash(old);
            case "host" -> {
                old.stop();
                cluster.crash(old);
            }
            case "hangs" -> cluster.stopProcess(old);
            default -> cluster.hang(old, true);
        }
        cluster.run(5000);
        assertThat(cluster.primaryOf("s1")).isEqualTo(old);

        assertThat(failover(cluster)).isInstanceOf(PromotionResult.Promoted.class);
        assertThat(cluster.write("s1", 1)).isTrue();
    }

    @Test
    void failoverIsRefusedIfOnlyThePrimarysAgentIsDown() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        cluster.primaryOf("s1").stop();
        cluster.run(5000);

        assertThat(failover(cluster)).isInstanceOfSatisfying(Result.Refused.class, refused -> {
            assertThat(refused.code()).isEqualTo(RefusalCode.PRIMARY_NOT_FENCED);
            assertThat(refused.text()).contains("restart the agent");
        });
        assertThat(cluster.write("s1", 1)).isTrue();
    }

    private static PromotionResult failover(StagedCluster cluster) {
        long id = cluster.request(new PromotionRequest(ElectionKind.FAILOVER, "s1", Optional.empty(), TIMEOUT));
        assertThat(cluster.runUntil(() -> cluster.answer(id).isPresent(), 10_000))
                .isTrue();
        return cluster.answer(id).orElseThrow();
    }

    @Test
    void aDryRunOfADrainChangesNothing() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeAgent primary = cluster.primaryOf("s1");
        assertThat(done(cluster, new MaintenanceRequest.Drain(primary.name(), TIMEOUT, true))
                        .text())
                .contains("would take over");
        cluster.run(3000);
        assertThat(cluster.primaryOf("s1")).isEqualTo(primary);
        assertThat(cluster.log().state().maintenance().drained()).isEmpty();
        cluster.crash(cluster.replicasOf("s1").get(0));
        cluster.run(3000);
        assertThat(refusal(cluster, new MaintenanceRequest.Drain(primary.name(), TIMEOUT, true)))
                .isEqualTo(refusal(cluster, new MaintenanceRequest.Drain(primary.name(), TIMEOUT, false)));
    }

    @Test
    void pauseOfOneShardLeavesTheOthersAlone() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeAgent paused = cluster.primaryOf("s1");
        FakeAgent other = cluster.primaryOf("s2");
        done(cluster, pause("s1", 600_000));
        cluster.crashTogether(List.of(paused, other));
        cluster.run(3000);

        assertThat(cluster.primaryOf("s1")).isEqualTo(paused);
        assertThat(cluster.primaryOf("s2")).isNotEqualTo(other);
    }

    @Test
    void leasesAndRequestedPromotionsContinueDuringAPause() {
        StagedCluster cluster = StagedCluster.formed(1, 2);
        done(cluster, pause(Maintenance.CLUSTER, 600_000));
        cluster.run(10_000);
        assertThat(cluster.write("s1", 1)).isTrue();
        FakeAgent old = cluster.primaryOf("s1");
        long switchover =
                cluster.request(new PromotionRequest(ElectionKind.SWITCHOVER, "s1", Optional.empty(), TIMEOUT));
        assertThat(cluster.runUntil(() -> cluster.answer(switchover).isPresent(), 3000))
                .isTrue();
        assertThat(cluster.answer(switchover)).containsInstanceOf(PromotionResult.Promoted.class);
        cluster.crash(cluster.primaryOf("s1"));
        long failover = cluster.request(new PromotionRequest(ElectionKind.FAILOVER, "s1", Optional.empty(), TIMEOUT));
        assertThat(cluster.runUntil(() -> cluster.answer(failover).isPresent(), 3000))
                .isTrue();
        assertThat(cluster.write("s1", 1)).isTrue();
        assertThat(old.isRunning()).isTrue();
    }

    @Test
    void nothingIsRepairedDuringAPause() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        done(cluster, pause("s1", 60_000));
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        cluster.resetReplica(replica);
        int before = cluster.sent(AgentCommand.Follow.class).size();
        cluster.run(50_000);
        assertThat(cluster.sent(AgentCommand.Follow.class)).hasSize(before);

        assertThat(cluster.runUntil(
                        () -> cluster.sent(AgentCommand.Follow.class).size() > before, 12_000))
                .isTrue();
    }

    @Test
    void pauseExpiresEvenIfLeadersChange() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        long start = cluster.nanos();
        done(cluster, pause(Maintenance.CLUSTER, 60_000));
        for (int i = 0; i < 3; i++) {
            cluster.run(14_000);
            cluster.changeLeader();
            assertThat(cluster.log().state().maintenance().isPaused("s1")).isTrue();
        }
        assertThat(cluster.runUntil(() -> !cluster.log().state().maintenance().isPaused("s1"), 60_000))
                .isTrue();

        assertThat((cluster.nanos() - start) / 1_000_000).isBetween(60_000L, 60_000L + 3 * 10_500L);
        assertThat(codes(cluster)).contains("PAUSE_OVER");
    }

    @Test
    void pauseAndResumeRequestsAreValidated() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        assertThat(refusal(cluster, pause("s9", 60_000))).isEqualTo(RefusalCode.UNKNOWN_SHARD);
        assertThat(refusal(cluster, new MaintenanceRequest.Resume("s9"))).isEqualTo(RefusalCode.UNKNOWN_SHARD);
        assertThat(done(cluster, new MaintenanceRequest.Resume("s1")).text()).contains("no pause");
        done(cluster, pause(Maintenance.CLUSTER, 60_000));
        assertThat(done(cluster, new MaintenanceRequest.Resume("s1")).text())
                .contains("the cluster-wide pause is still in effect");
    }

    @Test
    void drainOfAPrimarySwitchesOverAndKeepsItFromBeingPromotedUntilItIsBackInSync() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent old = cluster.primaryOf("s1");
        cluster.write(old, 7);
        long keys = old.node().keys();
        assertThat(done(cluster, drain(old)).text()).contains("safe to stop");
        FakeAgent successor = cluster.primaryOf("s1");
        assertThat(successor).isNotEqualTo(old);
        assertThat(successor.node().keys()).isEqualTo(keys);

        cluster.run(2000);
        long back =
                cluster.request(new PromotionRequest(ElectionKind.SWITCHOVER, "s1", Optional.of(old.name()), TIMEOUT));
        assertThat(cluster.answer(back))
                .get()
                .isInstanceOfSatisfying(
                        Result.Refused.class,
                        refused -> assertThat(refused.code()).isEqualTo(RefusalCode.NODE_DRAINED));
        cluster.crash(successor);
        cluster.run(3000);
        assertThat(cluster.primaryOf("s1")).as("no replica is promoted").isEqualTo(successor);
        cluster.start(successor, false);
        assertThat(cluster.runUntil(() -> cluster.write("s1", 1), 5000)).isTrue();

        cluster.restartUnnoticed(old, false);
        assertThat(cluster.runUntil(
                        () -> cluster.log().state().maintenance().drained().isEmpty(), 5000))
                .isTrue();
        assertThat(codes(cluster)).contains("NODE_DRAINED", "DRAIN_RESTARTED");
        cluster.run(1000);
        cluster.crash(successor);
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") == old, 1000)).isTrue();
    }

    @Test
    void drainIsRefusedWhenNoReplicaCouldTakeOver() {
        StagedCluster withoutReplicas = StagedCluster.formed(1, 0);
        assertThat(refusal(withoutReplicas, drain(withoutReplicas.primaryOf("s1"))))
                .isEqualTo(RefusalCode.NO_ELIGIBLE_REPLICA);

        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent primary = cluster.primaryOf("s1");
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        assertThat(done(cluster, drain(replica)).text())
                .contains("safe to stop")
                .contains("no replica to fail over to");
        assertThat(refusal(cluster, drain(primary))).isEqualTo(RefusalCode.NO_ELIGIBLE_REPLICA);
        assertThat(refusal(cluster, new MaintenanceRequest.Drain("zz", TIMEOUT, false)))
                .isEqualTo(RefusalCode.UNKNOWN_NODE);
        assertThat(done(cluster, new MaintenanceRequest.Undrain(replica.name())).text())
                .contains("promoted again");
        assertThat(cluster.log().state().maintenance().drained()).isEmpty();
        done(cluster, drain(primary));
    }

    @Test
    void drainThatFailsLeavesNothingBehind() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent primary = cluster.primaryOf("s1");
        cluster.replicasOf("s1").get(0).scheduleReaction(CommandType.PROMOTE, Reaction.FAIL);
        assertThat(refusal(cluster, drain(primary))).isEqualTo(RefusalCode.TIMED_OUT);
        cluster.run(500);

        assertThat(cluster.primaryOf("s1")).isEqualTo(primary);
        assertThat(cluster.log().state().maintenance().drained()).isEmpty();
        assertThat(cluster.write("s1", 1)).isTrue();
    }

    @Test
    void replicaOfADeadPrimaryIsNotDrained() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        done(cluster, pause(Maintenance.CLUSTER, 60_000));
        cluster.crash(cluster.primaryOf("s1"));
        cluster.run(100);
        assertThat(refusal(cluster, drain(cluster.replicasOf("s1").get(0)))).isEqualTo(RefusalCode.PRIMARY_DOWN);
    }

    @Test
    void replicaOfAPrimaryThatIsBackWithoutItsKeysIsNotSafeToStop() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        cluster.write("s1", 500);
        done(cluster, drain(replica));
        cluster.run(1000);
        cluster.restartUnnoticed(cluster.primaryOf("s1"), true);
        cluster.run(3000);

        assertThat(refusal(cluster, drain(replica))).isEqualTo(RefusalCode.PRIMARY_DOWN);
    }

    @Test
    void onlyOneOfTwoConcurrentDrainsSucceeds() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent primary = cluster.primaryOf("s1");
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        cluster.log().commitMicros(50_000);
        long first = cluster.request(drain(primary));
        long second = cluster.request(drain(replica));
        cluster.run(3000);

        assertThat(cluster.maintenanceAnswer(first)).containsInstanceOf(MaintenanceResult.Done.class);
        assertThat(cluster.maintenanceAnswer(second)).containsInstanceOf(Result.Refused.class);
        assertThat(cluster.primaryOf("s1")).isEqualTo(replica);
        assertThat(cluster.log().state().maintenance().drained())
                .containsOnlyKeys(primary.node().id());
    }

    @Test
    void leaderDeposedDuringADrainReportsAnUnknownOutcome() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent primary = cluster.primaryOf("s1");
        long id = cluster.request(drain(primary));
        cluster.changeLeader();
        assertThat(cluster.maintenanceAnswer(id))
                .get()
                .isInstanceOfSatisfying(
                        Result.Refused.class,
                        refused -> assertThat(refused.code()).isEqualTo(RefusalCode.OUTCOME_UNKNOWN));
        cluster.run(5000);
        done(cluster, drain(primary));
        assertThat(cluster.primaryOf("s1")).isNotEqualTo(primary);
    }
}
