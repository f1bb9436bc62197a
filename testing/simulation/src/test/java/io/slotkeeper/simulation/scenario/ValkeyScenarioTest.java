package io.slotkeeper.simulation.scenario;

import static io.slotkeeper.simulation.scenario.OperationHelpers.accepted;
import static io.slotkeeper.simulation.scenario.OperationHelpers.awaitEnd;
import static io.slotkeeper.simulation.scenario.OperationHelpers.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.observation.ForgetBlacklist;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.Release;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests IMPORTING and MIGRATING states that Valkey nodes keep for too long. Slots 0-9 migrate from s1 to s2. */
@Tag("full")
class ValkeyScenarioTest {
    private final StagedCluster cluster = StagedCluster.formed(3, 2);

    @BeforeEach
    void useValkey() {
        cluster.redis().release(Release.VALKEY);
    }

    @ParameterizedTest(name = "{0}, a former primary of {1} that imported ''{2}'': {3}")
    @CsvSource({
        "VALKEY,    s2, 5,    RUNNING",
        "VALKEY,    s2, '',   RUNNING",
        "VALKEY,    s1, 9000, RUNNING",
        "VALKEY,    s1, '',   DONE",
        "VALKEY,    s3, 5,    RUNNING",
        "VALKEY,    s3, 10,   DONE",
        "REDIS_7_2, s2, 5,    DONE"
    })
    void aMigrationWaitsForANodeThatCouldTakeSlotsByItself(
            Release release, String shard, String imported, OperationState meanwhile) {
        cluster.redis().release(release);
        FakeAgent former = cluster.primaryOf(shard);
        setImporting(former, imported);
        crash(former);

        Operation move = move();
        assertThat(awaitEnd(cluster, move)).isEqualTo(meanwhile);

        cluster.start(former, false);
        assertThat(awaitEnd(cluster, move)).isEqualTo(OperationState.DONE);
    }

    @Test
    void aReplicaThatIsDownIsNotWaitedFor() {
        FakeAgent former = cluster.primaryOf("s2");
        crash(former);
        cluster.start(former, false);
        cluster.run(5000);
        crash(former);

        assertThat(awaitEnd(cluster, move())).isEqualTo(OperationState.DONE);
    }

    @Test
    void aNodeWithAnUnknownStateIsWaitedFor() {
        FakeAgent former = cluster.primaryOf("s2");
        crash(former);
        former.stop();
        former.restart();
        cluster.changeLeader();
        cluster.run(5000);

        assertThat(awaitEnd(cluster, move())).isEqualTo(OperationState.RUNNING);
    }

    @Test
    void slotsMigrateOnceTheNodeIsRemoved() {
        FakeAgent former = cluster.primaryOf("s2");
        crash(former);
        Operation move = move();
        cluster.run(3000);

        accepted(cluster, new OperationRequest.Control(move.id(), OperationRequest.Action.ABORT, 0));
        assertThat(awaitEnd(cluster, move)).isEqualTo(OperationState.ABORTED);
        String name = cluster.nodeOf(former).agent();
        assertThat(awaitEnd(cluster, accepted(cluster, request(OperationKind.REMOVE_REPLICA, "", name))))
                .isEqualTo(OperationState.DONE);

        assertThat(awaitEnd(cluster, move())).isEqualTo(OperationState.DONE);
    }

    /**
     * The node has the epoch that it would get by taking the slots that it was importing. No other node learns of that
     * until the node introduces itself.
     */
    @Test
    void aRemovedNodeThatComesBackWithTheHighestEpochGivesUpItsSlots() {
        FakeAgent former = cluster.primaryOf("s2");
        String name = cluster.nodeOf(former).agent();
        crash(former);
        awaitEnd(cluster, accepted(cluster, request(OperationKind.REMOVE_REPLICA, "", name)));
        FakeNode successor = cluster.primaryOf("s2").node();
        SlotSet slots = successor.slots();

        former.node().configEpoch = successor.configEpoch + 10;
        cluster.start(former, false);
        cluster.run(5000);

        assertThat(former.node().slots()).isEqualTo(SlotSet.empty());
        assertThat(cluster.sent(AgentCommand.DropSlotClaims.class)).hasSize(1);
        assertThat(successor.slots()).isEqualTo(slots);
    }

    /** The slots may have been moved to the node manually, with their keys. */
    @Test
    void aRemovedNodeKeepsSlotsThatTheirShardHasLostAlready() {
        FakeAgent former = cluster.primaryOf("s2");
        String name = cluster.nodeOf(former).agent();
        crash(former);
        awaitEnd(cluster, accepted(cluster, request(OperationKind.REMOVE_REPLICA, "", name)));
        FakeAgent successor = cluster.primaryOf("s2");
        SlotSet moved = SlotSet.parse("9000");
        former.node().own(moved);
        former.node().configEpoch = successor.node().configEpoch + 10;
        successor.node().own(successor.node().slots().minus(moved));
        cluster.bus().report(successor);

        cluster.start(former, false);
        cluster.run(1000);

        assertThat(cluster.sent(AgentCommand.Retire.class))
                .as("the leader has tried to reset the node")
                .isNotEmpty();
        assertThat(cluster.sent(AgentCommand.DropSlotClaims.class)).isEmpty();
        assertThat(former.node().slots()).isEqualTo(moved);
    }

    /** Simulated nodes keep their IMPORTING state through a purge, so the test clears it. */
    @Test
    void aFormerSourceKeepsItsClaimUntilNoNodeImportsFromIt() {
        FakeAgent former = cluster.replicasOf("s1").get(0);
        FakeAgent target = cluster.primaryOf("s2");
        target.scheduleReaction(CommandType.PURGE_SLOTS, Reaction.LOST);
        Operation move = move();
        cluster.runUntil(() -> !cluster.sent(SlotCommand.PurgeSlots.class).isEmpty(), 2000);
        target.node().openSlots = List.of(new OpenSlotGroup(
                OpenSlotGroup.Direction.IMPORTING, former.node().id(), SlotSet.parse("0-9")));
        cluster.run(500);
        cluster.makeStalePrimary(former, 0, -1);
        cluster.redis().nodes().stream().filter(node -> node != former.node()).forEach(node -> {
            cluster.redis().commands().forget(node, former.node().id());
            cluster.redis().commands().forget(former.node(), node.id());
        });
        cluster.bus().report(former);
        cluster.run(4000);

        assertThat(former.node().isFenced()).isTrue();
        assertThat(cluster.sent(AgentCommand.Yield.class)).isEmpty();
        assertThat(cluster.sent(SlotCommand.PurgeSlots.class))
                .as("the purge is repeated to clear the IMPORTING state")
                .hasSize(2);

        target.node().openSlots = List.of();
        assertThat(cluster.runUntil(() -> former.node().slots().isEmpty(), 1000))
                .isTrue();
        cluster.run(60_000);
        assertThat(awaitEnd(cluster, move)).isEqualTo(OperationState.DONE);
    }

    @Test
    void aNodeThatIsForgottenAgainAndAgainDoesNotFillTheHistory() {
        FakeAgent primary = cluster.primaryOf("s1");
        FakeAgent other = cluster.replicasOf("s2").get(0);
        for (int i = 0; i < 5; i++) {
            primary.node().known.remove(other.node().id());
            cluster.bus().report(primary);
            cluster.run(2000);
        }

        assertThat(cluster.effects(Effect.ReportEvent.class)
                        .filter(event -> event.code().equals("NODE_MISSING")))
                .hasSize(1);
    }

    @Test
    void aFormerPrimaryThatAllKeepForgettingGetsNoSwitchoverAndMovesNoSlots() {
        FakeAgent former = cluster.primaryOf("s2");
        former.scheduleReaction(CommandType.SET_SLOTS, Reaction.LOST);
        Operation move = move();
        crash(former);
        cluster.start(former, false);
        assertThat(awaitEnd(cluster, move)).isEqualTo(OperationState.DONE);
        cluster.run(3000);
        // The primary knows the node again, as right after CLUSTER MEET.
        cluster.primaryOf("s2").node().known.add(former.node().id());
        cluster.bus().report(cluster.primaryOf("s2"));
        cluster.run(1);
        long switchover = cluster.request(new PromotionRequest(
                ElectionKind.SWITCHOVER,
                "s2",
                Optional.of(cluster.nodeOf(former).agent()),
                2000));
        cluster.run(100);
        assertThat(cluster.answer(switchover)).containsInstanceOf(Result.Refused.class);

        cluster.crashTogether(List.of(
                cluster.primaryOf("s2"),
                cluster.replicasOf("s2").stream()
                        .filter(other -> other != former)
                        .findFirst()
                        .orElseThrow()));
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s2") == former, 5000))
                .isTrue();
        cluster.run(1000);
        Operation back = accepted(cluster, request(OperationKind.MOVE, "s1"));
        assertThat(awaitEnd(cluster, back)).isEqualTo(OperationState.RUNNING);
        cluster.run(ForgetBlacklist.MILLIS);
        assertThat(awaitEnd(cluster, back)).isEqualTo(OperationState.DONE);
    }

    @Test
    void aRemovedNodeRejoinsOnlyAfterItsBanHasExpired() {
        String name = cluster.nodeOf(cluster.replicasOf("s2").get(0)).agent();
        awaitEnd(cluster, accepted(cluster, request(OperationKind.REMOVE_REPLICA, "", name)));

        Operation added = accepted(cluster, request(OperationKind.ADD_REPLICA, "s2", name));

        assertThat(awaitEnd(cluster, added)).isEqualTo(OperationState.RUNNING);
        cluster.run(ForgetBlacklist.MILLIS);
        assertThat(awaitEnd(cluster, added)).isEqualTo(OperationState.DONE);
    }

    @Test
    void slotsOpenOnlyOnAReplicaAreClosedByItsPrimary() {
        FakeAgent replica = cluster.replicasOf("s2").get(0);
        setImporting(replica, "100-199");

        assertThat(cluster.runUntil(() -> replica.node().openSlots().isEmpty(), 5000))
                .isTrue();
        assertThat(cluster.sent(SlotCommand.CloseSlots.class)).hasSize(1);
    }

    @Test
    void slotsThatThePrimaryIsImportingStayOpen() {
        cluster.openSlot(7, cluster.primaryOf("s1"), cluster.primaryOf("s2"), 12);
        setImporting(cluster.replicasOf("s2").get(0), "7");
        cluster.run(4000);

        assertThat(cluster.sent(SlotCommand.CloseSlots.class)).isEmpty();
    }

    @Test
    void slotsStayOpenDuringAPause() {
        cluster.request(new MaintenanceRequest.Pause("s2", 60_000, ""));
        setImporting(cluster.replicasOf("s2").get(0), "7");
        cluster.run(10_000);

        assertThat(cluster.sent(SlotCommand.CloseSlots.class)).isEmpty();
    }

    private Operation move() {
        return accepted(cluster, request(OperationKind.MOVE, "s2"));
    }

    private void setImporting(FakeAgent agent, String imported) {
        if (!imported.isEmpty()) {
            SlotSet slots = SlotSet.parse(imported);
            agent.node().openSlots = List.of(new OpenSlotGroup(
                    OpenSlotGroup.Direction.IMPORTING,
                    cluster.log()
                            .state()
                            .map()
                            .ownerOf(slots.first())
                            .orElseThrow()
                            .primary()
                            .id(),
                    slots));
        }
    }

    /** Crashes a node after its agent has reported its state. */
    private void crash(FakeAgent agent) {
        cluster.run(500);
        cluster.crash(agent);
        cluster.run(5000);
    }
}
