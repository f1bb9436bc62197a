package io.slotkeeper.simulation.scenario;

import static io.slotkeeper.simulation.scenario.OperationHelpers.accepted;
import static io.slotkeeper.simulation.scenario.OperationHelpers.addSpare;
import static io.slotkeeper.simulation.scenario.OperationHelpers.answer;
import static io.slotkeeper.simulation.scenario.OperationHelpers.awaitEnd;
import static io.slotkeeper.simulation.scenario.OperationHelpers.refused;
import static io.slotkeeper.simulation.scenario.OperationHelpers.request;
import static io.slotkeeper.simulation.scenario.OperationHelpers.state;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.plan.Placement;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.ManagementAction;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests operations that migrate slots or change shards, and requests that are refused. */
class OperationScenarioTest {
    @ParameterizedTest
    @CsvSource({
        "MOVE, s9, UNKNOWN_SHARD",
        "DRAIN_SHARD, s9, UNKNOWN_SHARD",
        "REMOVE_SHARD, s9, UNKNOWN_SHARD",
        "ADD_REPLICA, s9, UNKNOWN_SHARD",
        "ADD_REPLICA, s1, NOT_ENOUGH_NODES",
        "ADD_SHARD, '', NOT_ENOUGH_NODES",
        "REBALANCE, '', NOTHING_TO_DO"
    })
    void anImpossibleOperationIsRefusedAndChangesNothing(OperationKind kind, String shard, RefusalCode code) {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        SlotMap before = cluster.map();
        assertThat(refused(cluster, request(kind, shard))).isEqualTo(code);
        assertThat(cluster.map()).isEqualTo(before);
        assertThat(cluster.log().state().operations().all()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"NaN", "-1", "Infinity"})
    void badWeightsAreRefused(double weight) {
        StagedCluster cluster = StagedCluster.formed(2, 0);
        assertThat(refused(cluster, weighted(Map.of("s1", weight)))).isEqualTo(RefusalCode.BAD_WEIGHT);
        assertThat(refused(cluster, weighted(Map.of("s1", 0.0, "s2", 0.0)))).isEqualTo(RefusalCode.BAD_WEIGHT);
        assertThat(refused(cluster, weighted(Map.of("s7", 1.0)))).isEqualTo(RefusalCode.UNKNOWN_SHARD);
    }

    @Test
    void aShardWithoutSlotsIsFailedOver() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        assertThat(awaitEnd(cluster, accepted(cluster, request(OperationKind.DRAIN_SHARD, "s2"))))
                .isEqualTo(OperationState.DONE);
        assertThat(cluster.shard("s2").slots().isEmpty()).isTrue();

        FakeAgent former = cluster.primaryOf("s2");
        cluster.crash(former);
        assertThat(cluster.runUntil(() -> !cluster.primaryOf("s2").equals(former) && cluster.allActive(), 2000))
                .isTrue();
        assertThat(cluster.primaryOf("s2").node().role).isEqualTo(NodeRole.PRIMARY);
    }

    /**
     * In the MIGRATING state the successor would redirect clients to the target, and the keys would have to be moved
     * one by one.
     */
    @ParameterizedTest
    @CsvSource({"false, false, 0", "true, false, 1", "false, true, 0", "true, true, 1"})
    void theSuccessorOfASourceGetsSlotStatesOnlyIfKeysMayHaveLeft(
            boolean manual, boolean anotherLeader, int slotStates) {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeAgent source = cluster.primaryOf("s1");
        if (manual) {
            cluster.openSlot(7, source, cluster.primaryOf("s2"), 1);
        } else {
            accepted(cluster, request(OperationKind.MOVE, "s2"));
        }
        awaitBatch(cluster);

        if (anotherLeader) {
            cluster.changeLeader();
        }
        cluster.crash(source);

        assertThat(slotStatesOfSuccessor(cluster, "s1")).hasSize(slotStates);
    }

    @Test
    void aNewLeaderThatReachesNeitherSourceNorTargetAssumesThatKeysHaveLeft() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        accepted(cluster, request(OperationKind.MOVE, "s2"));
        awaitBatch(cluster);

        cluster.isolate(cluster.primaryOf("s1"));
        cluster.isolate(cluster.primaryOf("s2"));
        cluster.changeLeader();

        assertThat(slotStatesOfSuccessor(cluster, "s1"))
                .extracting(SlotStateChange::kind)
                .containsExactly(SlotStateChange.Kind.MIGRATING);
    }

    private static void awaitBatch(StagedCluster cluster) {
        assertThat(cluster.runUntil(() -> batches(cluster).findAny().isPresent(), 120_000))
                .isTrue();
    }

    private static Stream<SlotBatch> batches(StagedCluster cluster) {
        return cluster.log().state().operations().batches();
    }

    /** Returns the slot states in a Promote command that is sent while the only slot batch is open. */
    private static List<SlotStateChange> slotStatesOfSuccessor(StagedCluster cluster, String shard) {
        Supplier<Optional<AgentCommand.Promote>> promotion = () -> cluster.sent(AgentCommand.Promote.class).stream()
                .filter(sent -> sent.command().guard().shard().equals(shard))
                .map(sent -> (AgentCommand.Promote) sent.command().command())
                .findFirst();
        assertThat(cluster.runUntil(() -> promotion.get().isPresent(), 30_000)).isTrue();
        assertThat(batches(cluster).map(SlotBatch::state)).containsExactly(SlotBatch.State.OPEN);
        return promotion.get().orElseThrow().slotStates();
    }

    @Test
    void slotsOfARunningMigrationCannotBeMovedElsewhere() {
        StagedCluster cluster = StagedCluster.formed(3, 0);
        Operation first = accepted(cluster, request(OperationKind.MOVE, "s2"));
        assertThat(refused(cluster, request(OperationKind.MOVE, "s3"))).isEqualTo(RefusalCode.OPERATION_IN_PROGRESS);
        Operation drain = accepted(cluster, request(OperationKind.DRAIN_SHARD, "s2"));
        assertThat(awaitEnd(cluster, first)).isEqualTo(OperationState.DONE);
        assertThat(awaitEnd(cluster, drain)).isEqualTo(OperationState.DONE);
        assertThat(cluster.shard("s2").slots().isEmpty()).isTrue();
    }

    @Test
    void noSlotsMoveFromOrToALostShard() {
        StagedCluster cluster = StagedCluster.formed(3, 0);
        cluster.crash(cluster.primaryOf("s2"));
        cluster.run(3000);
        assertThat(refused(cluster, request(OperationKind.MOVE, "s2"))).isEqualTo(RefusalCode.SHARD_LOST);
        assertThat(refused(cluster, request(OperationKind.REMOVE_SHARD, "s2"))).isEqualTo(RefusalCode.SHARD_LOST);
        assertThat(refused(cluster, request(OperationKind.DRAIN_SHARD, "s1"))).isEqualTo(RefusalCode.SHARD_LOST);
        assertThat(cluster.log().state().operations().all()).isEmpty();
    }

    @Test
    void abortingAnAdditionRemovesTheUnformedShard() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeAgent first = addSpare(cluster);
        FakeAgent second = addSpare(cluster);
        Operation adding = accepted(cluster, request(OperationKind.ADD_SHARD, "", second.name(), first.name()));
        assertThat(cluster.primaryOf("s3")).isEqualTo(second);
        cluster.crash(second);
        cluster.run(5000);
        assertThat(cluster.shard("s3").state()).isEqualTo(ShardState.FORMING);
        assertThat(state(cluster, adding).journal().batches()).isEmpty();

        answer(cluster, new OperationRequest.Control(adding.id(), OperationRequest.Action.ABORT, 0));
        assertThat(awaitEnd(cluster, adding)).isEqualTo(OperationState.ABORTED);
        assertThat(cluster.map().shard("s3")).isEmpty();

        assertThat(cluster.runUntil(() -> first.node().known.size() == 1, 5000)).isTrue();
        cluster.run(200);
        accepted(cluster, request(OperationKind.ADD_REPLICA, ""));
        assertThat(cluster.map().shardOf(first.node().id()))
                .as("the node has never served, so it is reused without being named")
                .isPresent();
    }

    @Test
    void aClusterIsNotReleasedWhileAnOperationRuns() {
        StagedCluster cluster = StagedCluster.formed(2, 0);
        FakeAgent spare = addSpare(cluster);
        Operation joining = accepted(cluster, request(OperationKind.ADD_REPLICA, "s1", spare.name()));
        cluster.crash(spare);
        cluster.run(1000);
        assertThat(state(cluster, joining).isLive()).isTrue();
        long release = cluster.requestManagement(ManagementAction.RELEASE, false);
        assertThat(cluster.runUntil(() -> cluster.managementAnswer(release).isPresent(), 1000))
                .isTrue();
        assertThat(cluster.managementAnswer(release).orElseThrow())
                .isInstanceOfSatisfying(
                        Result.Refused.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(RefusalCode.OPERATION_IN_PROGRESS));
    }

    @Test
    void removingAShardRemovesItsPause() {
        StagedCluster cluster = StagedCluster.formed(3, 0);
        cluster.request(new MaintenanceRequest.Pause("s3", 600_000, ""));
        cluster.run(100);
        assertThat(cluster.log().state().maintenance().isPaused("s3")).isTrue();
        accepted(cluster, request(OperationKind.REMOVE_SHARD, "s3"));
        assertThat(cluster.runUntil(() -> cluster.map().shard("s3").isEmpty(), 20_000))
                .isTrue();
        assertThat(cluster.log().state().maintenance().isPaused("s3")).isFalse();
    }

    /**
     * These are the requests of {@code remove-shard s6 s5 s4}. No leaving shard receives slots while it waits for its
     * turn.
     */
    @Test
    void eachSlotMovesOnceWhenSeveralShardsAreRemoved() {
        StagedCluster cluster = StagedCluster.formed(6, 0);
        SlotMap before = cluster.map();
        int leaving = 0;
        for (String id : List.of("s4", "s5", "s6")) {
            leaving += before.shard(id).orElseThrow().slots().size();
            // Simulated keys do not move with their slots, and a node that still has keys is never reset.
            cluster.primaryOf(id).node().empty();
        }
        accepted(cluster, removal("s6", Map.of("s5", 0.0, "s4", 0.0)));
        accepted(cluster, removal("s5", Map.of("s4", 0.0)));
        Operation last = accepted(cluster, removal("s4", Map.of()));

        int moved = 0;
        SlotMap seen = before;
        for (int i = 0; i < 60_000 && state(cluster, last).isLive(); i++) {
            cluster.run(10);
            moved += changedOwners(seen, cluster.map());
            seen = cluster.map();
        }
        assertThat(state(cluster, last).state()).isEqualTo(OperationState.DONE);
        assertThat(seen.shards()).extracting(Shard::id).containsExactly("s1", "s2", "s3");
        assertThat(moved).isEqualTo(leaving);
    }

    private static OperationRequest.Start removal(String shard, Map<String, Double> weights) {
        return new OperationRequest.Start(
                OperationKind.REMOVE_SHARD,
                SlotSet.empty(),
                shard,
                Placement.BALANCED,
                weights,
                List.of(),
                MoveSettings.DEFAULTS,
                false);
    }

    private static int changedOwners(SlotMap before, SlotMap after) {
        return before.shards().stream()
                .mapToInt(shard -> shard.slots()
                        .minus(after.shard(shard.id()).map(Shard::slots).orElse(SlotSet.empty()))
                        .size())
                .sum();
    }

    @Test
    void theLastShardIsNeitherDrainedNorRemoved() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        assertThat(refused(cluster, request(OperationKind.DRAIN_SHARD, "s1"))).isEqualTo(RefusalCode.LAST_SHARD);
        assertThat(refused(cluster, request(OperationKind.REMOVE_SHARD, "s1"))).isEqualTo(RefusalCode.LAST_SHARD);
    }

    @Test
    void theSecondOperationQueuesWithItsReasonAndKeepsItsNodes() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeAgent spare = addSpare(cluster);
        Operation first = accepted(cluster, request(OperationKind.ADD_REPLICA, "s1", spare.name()));
        FakeAgent other = addSpare(cluster);
        Operation second = accepted(cluster, request(OperationKind.ADD_REPLICA, "s2", other.name()));
        assertThat(second.state()).isEqualTo(OperationState.QUEUED);
        assertThat(second.status().text()).contains("queued behind operation " + first.id());
        assertThat(cluster.log().state().operations().waitReason(second))
                .isEqualTo("operation " + first.id() + " must finish first");
        assertThat(refused(cluster, request(OperationKind.ADD_REPLICA, "s1", other.name())))
                .isEqualTo(RefusalCode.NODE_IN_USE);

        assertThat(awaitEnd(cluster, second)).isEqualTo(OperationState.DONE);
        assertThat(cluster.map().shardOf(other.node().id()).map(Shard::id)).contains("s2");
    }

    private static OperationRequest.Start weighted(Map<String, Double> weights) {
        return new OperationRequest.Start(
                OperationKind.REBALANCE,
                SlotSet.empty(),
                "",
                Placement.BALANCED,
                weights,
                List.of(),
                MoveSettings.DEFAULTS,
                false);
    }
}
