package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.options.ForeignChangePolicy;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.plan.Placement;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests nodes that differ from the slot map because of changes by external tools. */
class ReconcileScenarioTest {

    @Test
    void aManuallyOpenedSlotIsClosedAfterADelay() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        FakeAgent from = cluster.primaryOf("s1");
        FakeAgent to = cluster.primaryOf("s2");
        cluster.openSlot(7, from, to, 0);
        cluster.run(1500);
        assertThat(cluster.sent(SlotCommand.CloseSlots.class)).isEmpty();

        assertThat(cluster.runUntil(() -> noSlotIsOpen(from, to), 2000)).isTrue();
        assertThat(cluster.sent(SlotCommand.CloseSlots.class).stream().map(send -> send.agent()))
                .as("the slot is closed on the owner first")
                .containsExactly(from.name(), to.name());
        cluster.run(1500);
        assertThat(texts(cluster, "OPEN_SLOT_CLOSED"))
                .anyMatch(text ->
                        text.contains("Slot 7 was left in the IMPORTING or MIGRATING state without an operation"));
        assertThat(cluster.isReady()).isTrue();
    }

    /**
     * This affects Redis 6.2. If the former owner took a new epoch first, the current owner would lose the slots with
     * all their keys.
     */
    @Test
    void aStaleSlotOwnerIsCorrectedByRaisingTheCurrentOwnersEpochFirst() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        cluster.run(1000);
        SlotSet owned = cluster.primaryOf("s2").node().slots();
        SlotSet some = SlotSet.of(SlotRange.of(owned.first()));
        FakeAgent viewer = cluster.replicasOf("s3").get(0);
        cluster.keepFormerSlotOwner(viewer, some, "s1", "s2");
        assertThat(cluster.listsFormerSlotOwner(viewer)).isTrue();

        assertThat(cluster.runUntil(() -> !cluster.listsFormerSlotOwner(viewer), 10_000))
                .isTrue();
        cluster.run(10_000);
        assertThat(cluster.primaryOf("s2").node().slots()).isEqualTo(owned);
        assertThat(texts(cluster, "OLD_VIEW")).hasSize(1);
    }

    @Test
    void externalChangesToAPausedShardAreLeftAlone() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        FakeAgent from = cluster.primaryOf("s1");
        FakeAgent to = cluster.primaryOf("s2");
        cluster.request(new MaintenanceRequest.Pause("s2", 600_000, ""));
        cluster.run(100);
        cluster.openSlot(7, from, to, 0);
        moveExternally(cluster, SlotSet.parse("0-3"), "s1", "s2");
        cluster.run(15_000);
        assertThat(cluster.sent(SlotCommand.CloseSlots.class)).isEmpty();
        assertThat(operations(cluster)).isEmpty();

        cluster.request(new MaintenanceRequest.Resume("s2"));
        assertThat(cluster.runUntil(
                        () -> noSlotIsOpen(from, to) && !operations(cluster).isEmpty(), 10_000))
                .isTrue();
    }

    @Test
    void aSlotWhoseKeysAreElsewhereStaysOpenUntilTheyAreBack() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        FakeAgent from = cluster.primaryOf("s1");
        FakeAgent to = cluster.primaryOf("s2");
        cluster.openSlot(7, from, to, 12);
        assertThat(cluster.runUntil(() -> !texts(cluster, "OPEN_SLOT_KEPT").isEmpty(), 5000))
                .isTrue();

        assertThat(cluster.sent(SlotCommand.CloseSlots.class)).isEmpty();
        assertThat(texts(cluster, "OPEN_SLOT_KEPT")).singleElement().asString().contains("12 of its keys on");
        to.node().strandedKeys = 0;
        assertThat(cluster.runUntil(() -> noSlotIsOpen(from, to), 10_000)).isTrue();
    }

    @Test
    void anAbandonedMigrationIsFinishedAndThenReverted() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        cluster.openSlot(7, cluster.primaryOf("s1"), cluster.primaryOf("s2"), 12);

        assertThat(cluster.runUntil(() -> !operations(cluster).isEmpty(), 10_000))
                .isTrue();
        assertThat(operations(cluster).stream().flatMap(o -> o.plan().moves().stream()))
                .containsExactly(
                        new SlotMove(SlotSet.parse("7"), "s1", "s2"), new SlotMove(SlotSet.parse("7"), "s2", "s1"));
        assertThat(operations(cluster)).extracting(o -> o.plan().kind()).containsOnly(OperationKind.REVERT);
        assertThat(operations(cluster).get(1).state()).isEqualTo(OperationState.QUEUED);
    }

    @Test
    void aSlotThatIsOpenOnOnlyOneNodeIsClosed() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        FakeAgent from = cluster.primaryOf("s1");
        FakeAgent to = cluster.primaryOf("s2");
        cluster.openSlot(7, from, to, 0);
        from.node().openSlots = List.of();
        assertThat(cluster.runUntil(() -> noSlotIsOpen(from, to), 4000)).isTrue();

        cluster.openSlot(9, from, to, 0);
        to.node().openSlots = List.of();
        assertThat(cluster.runUntil(() -> noSlotIsOpen(from, to), 4000)).isTrue();
    }

    @Test
    void noSlotIsClosedWhileItsKeysCannotBeCounted() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        FakeAgent from = cluster.primaryOf("s1");
        FakeAgent to = cluster.primaryOf("s2");
        to.scheduleReaction(CommandType.COUNT_KEYS, Reaction.UNDONE_AND_UNKNOWN);
        cluster.openSlot(7, from, to, 0);
        cluster.run(4000);
        assertThat(cluster.sent(SlotCommand.CloseSlots.class)).isEmpty();

        assertThat(cluster.runUntil(() -> noSlotIsOpen(from, to), 10_000)).isTrue();
    }

    @Test
    void aNewLeaderFinishesClosingASlot() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        FakeAgent from = cluster.primaryOf("s1");
        FakeAgent to = cluster.primaryOf("s2");
        cluster.openSlot(7, from, to, 0);
        cluster.runUntil(() -> from.node().openSlots.isEmpty(), 4000);
        cluster.changeLeader();

        assertThat(cluster.runUntil(() -> noSlotIsOpen(from, to), 5000)).isTrue();
    }

    @Test
    void theMapAdoptsExternallyMovedSlotsOnceTheyAreStable() {
        StagedCluster cluster = StagedCluster.formed(ControlOptions.of(new ClusterSettings(2, 1))
                .withPolicies(
                        new PoliciesBuilder().with(ForeignChangePolicy.ADOPT).build()));
        SlotSet moved = SlotSet.parse("0-99");
        moveExternally(cluster, moved, "s1", "s2");
        cluster.run(2000);
        assertThat(cluster.shard("s1").slots().contains(0)).isTrue();

        assertThat(cluster.runUntil(() -> cluster.shard("s2").slots().contains(0), 3000))
                .isTrue();
        assertThat(cluster.map().coversAllSlots()).isTrue();
        assertThat(texts(cluster, "FOREIGN_CHANGE")).anyMatch(text -> text.contains("moved slots 0-99 to shard s2"));
        cluster.run(2000);
        assertThat(operations(cluster)).isEmpty();
        assertThat(cluster.isReady()).isTrue();
    }

    @Test
    void externallyMovedSlotsAreMovedBack() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        SlotSet moved = SlotSet.parse("0-99");
        moveExternally(cluster, moved, "s1", "s2");

        assertThat(cluster.runUntil(() -> !operations(cluster).isEmpty(), 5000)).isTrue();
        assertThat(cluster.shard("s2").slots().contains(0))
                .as("the map follows the keys")
                .isTrue();
        OperationPlan plan = operations(cluster).get(0).plan();
        assertThat(plan.kind()).isEqualTo(OperationKind.REVERT);
        assertThat(plan.moves()).containsExactly(new SlotMove(moved, "s2", "s1"));
        assertThat(texts(cluster, "FOREIGN_CHANGE")).anyMatch(text -> text.contains("Slotkeeper is moving them back"));
    }

    /** A queued operation is going to migrate slots to a shard, and an external tool moves them there first. */
    @Test
    void slotsMovedExternallyToTheTargetOfAQueuedOperationStay() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        SlotSet moved = SlotSet.parse("0-99");
        cluster.request(moveToS2(SlotSet.parse("100-4000")));
        assertThat(cluster.runUntil(() -> operations(cluster).size() == 1, 1000))
                .isTrue();
        cluster.request(new OperationRequest.Control(1, OperationRequest.Action.PAUSE, 0));
        cluster.request(moveToS2(moved));
        assertThat(cluster.runUntil(() -> operations(cluster).size() == 2, 1000))
                .isTrue();
        moveExternally(cluster, moved, "s1", "s2");

        assertThat(cluster.runUntil(() -> cluster.shard("s2").slots().contains(0), 8000))
                .isTrue();
        assertThat(operations(cluster).get(1).state()).isEqualTo(OperationState.QUEUED);
        cluster.request(new OperationRequest.Control(1, OperationRequest.Action.RESUME, 0));
        assertThat(cluster.runUntil(() -> operations(cluster).stream().noneMatch(Operation::isLive), 60_000))
                .isTrue();
        assertThat(operations(cluster)).hasSize(2);
        assertThat(cluster.shard("s2").slots().containsAll(moved)).isTrue();
    }

    @Test
    void slotsMovedExternallyTwiceGoBackToTheFirstShard() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        SlotSet moved = SlotSet.parse("0-99");
        moveExternally(cluster, moved, "s1", "s2");
        assertThat(cluster.runUntil(() -> cluster.shard("s2").slots().contains(0), 8000))
                .isTrue();
        moveExternally(cluster, moved, "s2", "s3");
        assertThat(cluster.runUntil(() -> cluster.shard("s1").slots().contains(0), 60_000))
                .isTrue();
        assertThat(cluster.runUntil(() -> operations(cluster).stream().noneMatch(Operation::isLive), 60_000))
                .isTrue();
        assertThat(cluster.shard("s1").slots().containsAll(moved)).isTrue();
    }

    static void moveExternally(StagedCluster cluster, SlotSet slots, String source, String target) {
        FakeNode from = cluster.primaryOf(source).node();
        FakeNode to = cluster.primaryOf(target).node();
        from.own(from.slots.minus(slots));
        to.own(to.slots.union(slots));
        to.configEpoch = from.configEpoch + 100;
    }

    private static OperationRequest.Start moveToS2(SlotSet slots) {
        return new OperationRequest.Start(
                OperationKind.MOVE, slots, "s2", Placement.BALANCED, Map.of(), List.of(), MoveSettings.DEFAULTS, false);
    }

    private static List<Operation> operations(StagedCluster cluster) {
        return cluster.log().state().operations().all();
    }

    @Test
    void unownedSlotsGoBackToTheirShard() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeNode node = cluster.primaryOf("s1").node();
        node.own(node.slots.minus(SlotSet.parse("5-7")));

        assertThat(cluster.runUntil(() -> node.slots.contains(6), 5000)).isTrue();
        cluster.run(500);
        assertThat(texts(cluster, "FOREIGN_CHANGE"))
                .anyMatch(text -> text.contains("had lost slots that no other node owned"));
    }

    @Test
    void nodesOutsideTheMapAreForgotten() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeNode unknownNode = cluster.addNodeWithoutAgent();
        cluster.run(1500);
        assertThat(cluster.sent(AgentCommand.Forget.class)).isEmpty();

        assertThat(cluster.runUntil(
                        () -> cluster.agents().stream()
                                .noneMatch(agent -> agent.node().known.contains(unknownNode.id)),
                        2000))
                .isTrue();
        cluster.run(500);
        assertThat(texts(cluster, "UNKNOWN_NODE")).hasSize(4);
    }

    @Test
    void aNodeWithANewAddressIsIntroducedToTheOtherNodes() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeAgent moved = cluster.replicasOf("s1").get(0);
        cluster.changeAddress(moved, "10.9.9.9");
        assertThat(cluster.runUntil(() -> cluster.nodeOf(moved).host().equals("10.9.9.9"), 1000))
                .isTrue();
        assertThat(cluster.runUntil(() -> cluster.isFullyConnected(moved), 5000))
                .isTrue();
        cluster.run(500);

        assertThat(texts(cluster, "ADDRESS_CHANGED")).isNotEmpty();
        assertThat(cluster.isReady()).isTrue();
    }

    @Test
    void repairsAreInTheHistoryWithTheirReason() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        cluster.resetReplica(cluster.replicasOf("s1").get(0));
        cluster.run(1000);

        assertThat(texts(cluster, "WRONG_PRIMARY"))
                .anyMatch(
                        text -> text.contains("was not replicating from the primary of its shard. That was corrected"));
    }

    @Test
    void aFailingRepairIsRetriedWithBackoff() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        for (int i = 0; i < 200; i++) {
            replica.scheduleReaction(CommandType.FOLLOW, Reaction.FAIL);
        }
        cluster.resetReplica(replica);
        cluster.run(60_000);

        assertThat(cluster.sent(AgentCommand.Follow.class).size()).isBetween(10, 22);
        assertThat(texts(cluster, "REPAIR_REPEATED"))
                .singleElement()
                .asString()
                .contains("FOLLOW has not helped after 8 attempts");
    }

    private static boolean noSlotIsOpen(FakeAgent... agents) {
        return List.of(agents).stream()
                .allMatch(agent -> agent.node().openSlots().isEmpty());
    }

    private static List<String> texts(StagedCluster cluster, String code) {
        return cluster.log().state().history().stream()
                .filter(entry -> entry.code().equals(code))
                .map(HistoryEntry::text)
                .toList();
    }
}
