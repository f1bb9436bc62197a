package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.plan.Placement;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.FakeRedisCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The log has assigned slots to another shard, and nodes die before they learn of it. */
class SlotsGivenAwayScenarioTest {
    private static final SlotSet SLOTS = SlotSet.parse("0-999");

    /**
     * The target dies while the source has the same config epoch. If the source's epoch were raised to resolve that,
     * its claim would outrank that of the target's successor, which would delete the keys. The source would then give
     * the slots away and delete its own copy.
     */
    @Test
    void aPrimaryTakesNoNewerClaimBeforeItHasGivenSlotsAway() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeAgent source = cluster.primaryOf("s1");
        FakeAgent target = cluster.primaryOf("s2");
        List<String> lost = new ArrayList<>();
        cluster.redis().listen(new FakeRedisCluster.Listener() {
            @Override
            public void onSlotsLost(FakeNode node, FakeNode winner) {
                if (node.slots.intersects(SLOTS) && winner == source.node()) {
                    lost.add(cluster.nameOf(node) + " loses slots to " + cluster.nameOf(winner));
                }
            }
        });
        cluster.request(new OperationRequest.Start(
                OperationKind.MOVE,
                SLOTS,
                "s2",
                Placement.BALANCED,
                Map.of(),
                List.of(),
                MoveSettings.DEFAULTS,
                false));
        assertThat(cluster.runUntil(() -> hasCutOver(cluster), 20_000)).isTrue();

        source.node().configEpoch = target.node().configEpoch;
        cluster.crash(target);

        assertThat(cluster.runUntil(
                        () -> cluster.log().state().operations().all().stream().noneMatch(Operation::isLive), 60_000))
                .isTrue();
        assertThat(lost).isEmpty();
        assertThat(cluster.primaryOf("s2")).isNotEqualTo(target);
        assertThat(cluster.primaryOf("s2").node().slots().containsAll(SLOTS)).isTrue();
    }

    /** The source returns with its claim, so the successor must exceed that epoch before it takes the slots. */
    @Test
    void theTargetsSuccessorTakesNoSlotsThatASilentSourceStillClaims() {
        StagedCluster cluster = StagedCluster.formed(
                ControlOptions.of(new ClusterSettings(2, 1)).withLeaseMillis(1000));
        FakeAgent source = cluster.primaryOf("s1");
        cluster.request(OperationHelpers.request(OperationKind.MOVE, "s2"));
        assertThat(cluster.runUntil(() -> hasCutOver(cluster), 20_000)).isTrue();
        source.scheduleReaction(CommandType.SWITCH_SLOTS, Reaction.LOST);
        cluster.isolate(source);
        cluster.run(700);

        cluster.crash(cluster.primaryOf("s2"));

        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 50))
                .isTrue();
        assertThat(((AgentCommand.Promote) cluster.sent(AgentCommand.Promote.class)
                                .get(0)
                                .command()
                                .command())
                        .slotStates())
                .isEmpty();
        cluster.healNetwork();
        assertThat(cluster.runUntil(() -> !cluster.log().state().operations().hasLive(), 60_000))
                .isTrue();
        assertThat(cluster.primaryOf("s2").node().slots().contains(0)).isTrue();
    }

    /**
     * After the restart, neither the source nor its agent knows that writes were paused, and the cutover command is
     * lost.
     */
    @Test
    void aSourceThatRestartedWithItsAgentAcceptsNoWritesForMigratedSlots() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeAgent source = cluster.primaryOf("s1");
        cluster.request(OperationHelpers.request(OperationKind.MOVE, "s2"));
        source.scheduleReaction(CommandType.SWITCH_SLOTS, Reaction.LOST);
        assertThat(cluster.runUntil(() -> hasCutOver(cluster), 20_000)).isTrue();
        cluster.run(10);
        cluster.loseLeader();
        source.stop();
        cluster.restartUnnoticed(source, false);
        source.restart();
        cluster.run(2500);
        source.scheduleReaction(CommandType.SWITCH_SLOTS, Reaction.LOST);
        cluster.changeLeader();

        assertThat(cluster.runUntil(() -> cluster.primaryOf("s2").node().slots().contains(0), 10_000))
                .isTrue();
        assertThat(cluster.acceptsWrites(source) && source.node().slots().contains(0))
                .isFalse();
        assertThat(cluster.runUntil(
                        () -> !cluster.log().state().operations().hasLive() && cluster.acceptsWrites(source), 10_000))
                .isTrue();
    }

    /** When the two return, one of them takes the highest epoch, and with it the slots that it used to own. */
    @Test
    void noSlotLeavesWhileTwoFormerPrimariesAreDownWithOneEpoch() {
        StagedCluster cluster = StagedCluster.formed(2, 2);
        List<FakeAgent> formerPrimaries = List.of(cluster.primaryOf("s1"), cluster.primaryOf("s2"));
        formerPrimaries.get(0).node().configEpoch = formerPrimaries.get(1).node().configEpoch;
        cluster.bus().report(formerPrimaries.get(0));
        cluster.crashTogether(formerPrimaries);
        cluster.run(8000);
        cluster.request(OperationHelpers.request(OperationKind.MOVE, "s2"));

        assertThat(cluster.runUntil(() -> hasCutOver(cluster), 20_000)).isFalse();
        formerPrimaries.forEach(former -> cluster.start(former, false));
        assertThat(cluster.runUntil(() -> !cluster.log().state().operations().hasLive(), 30_000))
                .isTrue();
        assertThat(cluster.primaryOf("s2").node().slots().contains(0)).isTrue();
    }

    /**
     * The former primary has the older claim now. A collision with an epoch that the leader has not seen would make it
     * the newer one.
     */
    @Test
    void noSlotLeavesWhileAFormerPrimaryRunsAndClaimsIt() {
        StagedCluster cluster = StagedCluster.formed(2, 2);
        FakeAgent former = cluster.replicasOf("s1").get(0);
        cluster.request(new MaintenanceRequest.Pause("s1", 60_000, ""));
        cluster.run(100);
        cluster.makeStalePrimary(former, 100, -1);
        cluster.redis()
                .commands()
                .forget(former.node(), cluster.primaryOf("s1").node().id());
        cluster.redis()
                .nodes()
                .forEach(node ->
                        cluster.redis().commands().forget(node, former.node().id()));
        cluster.run(200);
        cluster.request(OperationHelpers.request(OperationKind.MOVE, "s2"));

        assertThat(cluster.runUntil(() -> hasCutOver(cluster), 3000))
                .as(cluster::trace)
                .isFalse();
        assertThat(former.node().slots().isEmpty()).isFalse();
    }

    private static boolean hasCutOver(StagedCluster cluster) {
        return cluster.log().state().operations().batches().anyMatch(w -> w.state() == SlotBatch.State.SWITCHED);
    }
}
