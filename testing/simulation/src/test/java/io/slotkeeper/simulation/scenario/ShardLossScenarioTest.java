package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.options.ShardLoss;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.plan.Placement;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.raftlog.Maintenance;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.MaintenanceResult;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.OperationResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests both policies for a shard whose nodes are all down. */
@Tag("full")
class ShardLossScenarioTest {
    private static final long REASSIGN_AFTER_MILLIS = 10_000;

    private static StagedCluster reassigning(int shards, int replicas) {
        return StagedCluster.formed(ControlOptions.of(new ClusterSettings(shards, replicas))
                .withPolicies(new PoliciesBuilder()
                        .with(new ShardLoss(true, REASSIGN_AFTER_MILLIS))
                        .build()));
    }

    private static List<FakeAgent> nodesOf(StagedCluster cluster, String shard) {
        return Stream.concat(Stream.of(cluster.primaryOf(shard)), cluster.replicasOf(shard).stream())
                .toList();
    }

    private static boolean areSlotsClaimed(StagedCluster cluster) {
        return cluster.log().state().unclaimedSlots().isEmpty()
                && cluster.map().shards().stream()
                        .filter(shard -> shard.state() == ShardState.ACTIVE)
                        .allMatch(shard ->
                                cluster.primaryOf(shard.id()).node().slots().containsAll(shard.slots()));
    }

    @Test
    void byDefaultALostShardIsWaitedFor() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        SlotSet slots = cluster.shard("s1").slots();
        List<FakeAgent> lost = nodesOf(cluster, "s1");
        cluster.crashTogether(lost);
        cluster.run(300_000);
        assertThat(cluster.shard("s1").slots()).isEqualTo(slots);
        assertThat(cluster.isReady())
                .as("ready although the shard is unavailable")
                .isFalse();
        assertThat(cluster.leader().loop().overview(cluster.now()).text()).contains("`slotkeeper reassign s1`");

        lost.forEach(agent -> cluster.start(agent, false));
        assertThat(cluster.runUntil(() -> cluster.write("s1", 1), 5000)).isTrue();
    }

    @Test
    void slotsOfALostShardGoToTheOthers() {
        StagedCluster cluster = reassigning(3, 1);
        cluster.crashTogether(nodesOf(cluster, "s1"));
        cluster.run(REASSIGN_AFTER_MILLIS - 500);
        assertThat(cluster.shard("s1").state()).isEqualTo(ShardState.ACTIVE);
        assertThat(cluster.runUntil(() -> cluster.shard("s1").state() == ShardState.LOST, 1500))
                .isTrue();

        assertThat(cluster.map().coversAllSlots()).isTrue();
        assertThat(cluster.runUntil(() -> areSlotsClaimed(cluster), 3000)).isTrue();
        assertThat(cluster.isReady()).isTrue();
        int fewest = cluster.map().shards().stream()
                .map(Shard::slots)
                .mapToInt(SlotSet::size)
                .filter(size -> size > 0)
                .min()
                .orElseThrow();
        assertThat(fewest).isGreaterThan(7000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theOperatorCanReassignTheSlotsOfALostShard(boolean hostsToo) {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        List<FakeAgent> lost = nodesOf(cluster, "s1");
        if (hostsToo) {
            lost.forEach(FakeAgent::stop);
        }
        cluster.crashTogether(lost);
        cluster.run(3000);
        assertThat(cluster.isReady()).isFalse();

        assertThat(reassign(cluster))
                .isInstanceOfSatisfying(
                        MaintenanceResult.Done.class,
                        done -> assertThat(done.text()).contains("without their keys"));
        assertThat(cluster.runUntil(() -> reportsExternalChange(cluster) || areSlotsClaimed(cluster), 3000))
                .isTrue();
        assertThat(status(cluster))
                .as("the reassignment is not an external change")
                .doesNotContain("outside Slotkeeper");
        assertThat(cluster.map().coversAllSlots()).isTrue();
        assertThat(cluster.isReady()).isTrue();
    }

    /**
     * The other nodes still list the lost nodes without an address, and would accept their slot claims if they
     * returned.
     */
    @Test
    void nodesWhoseAddressesWereReusedAreForgottenWithTheirShard() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        List<FakeAgent> lost = nodesOf(cluster, "s1");
        lost.forEach(agent -> {
            agent.stop();
            agent.node().addressTaken = true;
        });
        cluster.crashTogether(lost);
        cluster.run(3000);
        assertThat(cluster.leader().loop().overview(cluster.now()).nodes())
                .filteredOn(node -> !node.agentAlive())
                .hasSize(2)
                .allSatisfy(node -> assertThat(node.process()).isEqualTo(ProcessState.UNKNOWN));
        assertThat(reassign(cluster)).isInstanceOf(MaintenanceResult.Done.class);
        cluster.run(3000);
        assertThat(status(cluster)).contains("`slotkeeper remove-shard s1`").doesNotContain("heartbeats");
        assertThat(runToEnd(cluster, OperationKind.REMOVE_SHARD, "s1", Map.of()))
                .isEqualTo(OperationState.DONE);

        cluster.run(10_000);
        assertThat(cluster.leader().loop().overview(cluster.now()).nodes()).hasSize(4);
        assertThat(cluster.agents())
                .filteredOn(agent -> !lost.contains(agent))
                .allSatisfy(agent -> assertThat(agent.node().known).hasSize(4));
    }

    @Test
    void theSlotsOfTheOnlyShardGoToANewShard() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        cluster.crashTogether(nodesOf(cluster, "s1"));
        cluster.addAgent();
        cluster.addAgent();
        cluster.run(3000);
        assertThat(status(cluster)).contains("`slotkeeper add-shard`", "`slotkeeper reassign s1`");
        assertThat(reassign(cluster))
                .isInstanceOfSatisfying(
                        Result.Refused.class,
                        refused -> assertThat(refused.text()).contains("`slotkeeper add-shard`"));

        assertThat(runToEnd(cluster, OperationKind.ADD_SHARD, "", Map.of())).isEqualTo(OperationState.DONE);
        assertThat(status(cluster)).contains("`slotkeeper reassign s1`").doesNotContain("add-shard");
        assertThat(reassign(cluster)).isInstanceOf(MaintenanceResult.Done.class);
        assertThat(cluster.runUntil(() -> areSlotsClaimed(cluster), 3000)).isTrue();
        assertThat(cluster.isReady()).isTrue();
        assertThat(status(cluster)).contains("`slotkeeper remove-shard s1`").doesNotContain("reassign");
        assertThat(runToEnd(cluster, OperationKind.REMOVE_SHARD, "s1", Map.of()))
                .isEqualTo(OperationState.DONE);
        cluster.run(3000);
        assertThat(status(cluster)).isEqualTo("The shard is serving clients.");
    }

    private static boolean reportsExternalChange(StagedCluster cluster) {
        return status(cluster).contains("outside Slotkeeper");
    }

    private static String status(StagedCluster cluster) {
        return cluster.leader().loop().overview(cluster.now()).text();
    }

    @Test
    void reassignIsRefusedWhileANodeMayStillHaveTheKeys() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        cluster.replicasOf("s1").get(0).stop();
        cluster.crash(cluster.primaryOf("s1"));
        cluster.run(3000);

        assertThat(reassign(cluster))
                .isInstanceOfSatisfying(
                        Result.Refused.class,
                        refused -> assertThat(refused.code()).isEqualTo(RefusalCode.NODE_ALIVE));
    }

    private static MaintenanceResult reassign(StagedCluster cluster) {
        long id = cluster.request(new MaintenanceRequest.Reassign("s1", false));
        assertThat(cluster.runUntil(() -> cluster.maintenanceAnswer(id).isPresent(), 1000))
                .isTrue();
        return cluster.maintenanceAnswer(id).orElseThrow();
    }

    /**
     * During a pause the map does not follow an external migration, and the shard that took the slots has the only copy
     * of their keys.
     */
    @Test
    void externallyMovedSlotsStayWhereTheyAre() {
        StagedCluster cluster = reassigning(3, 1);
        cluster.request(new MaintenanceRequest.Pause("s2", 600_000, ""));
        cluster.run(100);
        SlotSet moved = SlotSet.parse("0-99");
        ReconcileScenarioTest.moveExternally(cluster, moved, "s1", "s2");
        cluster.run(10_000);
        assertThat(cluster.shard("s1").slots().containsAll(moved)).isTrue();

        cluster.crashTogether(nodesOf(cluster, "s1"));
        assertThat(cluster.runUntil(() -> cluster.shard("s1").state() == ShardState.LOST, REASSIGN_AFTER_MILLIS + 2000))
                .isTrue();
        assertThat(cluster.shard("s2").slots().containsAll(moved)).isTrue();
        assertThat(cluster.map().coversAllSlots()).isTrue();
    }

    @Test
    void returningNodesFormAnEmptyShardAndTakeNoSlotsBack() {
        StagedCluster cluster = reassigning(3, 1);
        List<FakeAgent> lost = nodesOf(cluster, "s1");
        cluster.crashTogether(lost);
        assertThat(cluster.runUntil(
                        () -> areSlotsClaimed(cluster) && cluster.shard("s1").state() == ShardState.LOST, 15_000))
                .isTrue();
        cluster.write("s2", 5);
        lost.forEach(agent -> cluster.start(agent, false));

        assertThat(cluster.runUntil(() -> cluster.shard("s1").state() == ShardState.ACTIVE, 10_000))
                .isTrue();
        assertThat(cluster.shard("s1").slots().isEmpty()).isTrue();
        cluster.run(3000);
        assertThat(lost).as(cluster::trace).allMatch(agent -> agent.node().keys() == 0);
        assertThat(lost.get(0).node().role()).isEqualTo(NodeRole.PRIMARY);
        assertThat(lost.get(0).node().isFenced()).isFalse();
        assertThat(lost.get(1).node().primary()).contains(lost.get(0).node().id());
        assertThat(areSlotsClaimed(cluster)).isTrue();
    }

    @Test
    void aShardThatNeverReturnsCanBeRemoved() {
        StagedCluster cluster = reassigning(3, 1);
        cluster.crashTogether(nodesOf(cluster, "s1"));
        assertThat(cluster.runUntil(
                        () -> areSlotsClaimed(cluster) && cluster.shard("s1").state() == ShardState.LOST, 15_000))
                .isTrue();
        assertThat(runToEnd(cluster, OperationKind.REBALANCE, "", Map.of("s2", 2.0)))
                .isEqualTo(OperationState.DONE);
        assertThat(runToEnd(cluster, OperationKind.REMOVE_SHARD, "s1", Map.of()))
                .isEqualTo(OperationState.DONE);
        assertThat(cluster.map().shard("s1")).isEmpty();
        assertThat(cluster.map().coversAllSlots()).isTrue();
    }

    private static OperationState runToEnd(
            StagedCluster cluster, OperationKind kind, String shard, Map<String, Double> weights) {
        long id = cluster.request(new OperationRequest.Start(
                kind, SlotSet.empty(), shard, Placement.BALANCED, weights, List.of(), MoveSettings.DEFAULTS, false));
        assertThat(cluster.runUntil(() -> cluster.operationAnswer(id).isPresent(), 2000))
                .isTrue();
        assertThat(cluster.operationAnswer(id).orElseThrow()).isInstanceOf(OperationResult.Accepted.class);
        cluster.runUntil(() -> !cluster.log().state().operations().hasLive(), 60_000);
        List<Operation> all = cluster.log().state().operations().all();
        return all.get(all.size() - 1).state();
    }

    @Test
    void anUnreachableShardIsNotTreatedAsLost() {
        StagedCluster cluster = reassigning(3, 1);
        nodesOf(cluster, "s1").forEach(cluster::isolate);
        cluster.run(120_000);
        assertThat(cluster.shard("s1").slots().isEmpty()).isFalse();
    }

    @Test
    void aShardThatReturnsInTimeKeepsItsSlots() {
        StagedCluster cluster = reassigning(3, 1);
        List<FakeAgent> lost = nodesOf(cluster, "s1");
        cluster.crashTogether(lost);
        cluster.run(REASSIGN_AFTER_MILLIS - 1000);
        cluster.start(lost.get(0), false);
        cluster.run(60_000);
        assertThat(cluster.shard("s1").slots().isEmpty()).isFalse();
        assertThat(cluster.write("s1", 1)).isTrue();
    }

    @Test
    void nothingIsReassignedDuringAPauseOrWhenAllShardsAreLost() {
        StagedCluster cluster = reassigning(2, 1);
        cluster.request(new MaintenanceRequest.Pause(Maintenance.CLUSTER, 60_000, ""));
        cluster.crashTogether(nodesOf(cluster, "s1"));
        cluster.run(50_000);
        assertThat(cluster.shard("s1").state()).isEqualTo(ShardState.ACTIVE);
        cluster.crashTogether(nodesOf(cluster, "s2"));
        cluster.run(60_000);
        assertThat(cluster.map().shards()).allMatch(shard -> shard.state() == ShardState.ACTIVE);
    }

    @Test
    void aNewLeaderFinishesTheReassignment() {
        StagedCluster cluster = reassigning(3, 1);
        cluster.crashTogether(nodesOf(cluster, "s2"));
        assertThat(cluster.runUntil(() -> cluster.shard("s2").state() == ShardState.LOST, 15_000))
                .isTrue();
        cluster.changeLeader();
        assertThat(cluster.runUntil(() -> areSlotsClaimed(cluster), 5000)).isTrue();
    }
}
