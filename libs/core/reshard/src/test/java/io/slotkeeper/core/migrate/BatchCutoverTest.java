package io.slotkeeper.core.migrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.HistoryFork;
import io.slotkeeper.core.protocol.ReplicationPosition;
import io.slotkeeper.core.safety.ReplicationHistory;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that keys which the target loses after a cutover are restored, and that keys which clients delete are not.
 * Each test migrates ten slots from s1 to s2.
 */
class BatchCutoverTest extends CutoverFixture {

    /** The source deletes its leftover keys only after the new primary has all keys again. */
    @Test
    void aNewTargetPrimaryGetsItsMissingKeys() {
        SlotSet slots = runUntilCutover();
        Shard target = port.state.map().shard("s2").orElseThrow();
        port.down.add(target.primary().id());
        Node successor = replaceTheTargetsPrimary();
        slots.stream().forEach(slot -> {
            port.node(successor.id()).keys.remove(slot);
            port.node(successor.id()).copies.remove(slot);
        });
        runSteps(600);

        assertThat(operation().state()).isEqualTo(OperationState.DONE);
        assertThat(port.keysEverywhere(SlotSet.parse("0-9"))).isEqualTo(10 * FakePort.KEYS_PER_SLOT);
        assertThat(slots.stream().mapToObj(port.node(successor.id()).keys::get)).containsOnly(FakePort.KEYS_PER_SLOT);
        assertThat(port.trace)
                .as("the copy's end position distinguishes deleted keys from lost keys")
                .anyMatch(line -> line.contains("RestoreKeys") && line.contains(FakePort.COPIED.toString()));
    }

    /**
     * The source has restarted empty and finds nothing to delete. Its replica still has all leftover keys and is about
     * to be promoted.
     */
    @Test
    void aReplyFromARestartedSourceClosesNoBatch() {
        runUntilTargetOwnsSlots();
        while (port.pending.stream().noneMatch(command -> command.description().contains("PurgeSlots"))) {
            port.step(random, 0);
            migrator.reconcile();
        }
        port.restarts.put(port.state.map().shard("s1").orElseThrow().primary().id(), 1);
        port.unverified.add("s1");
        port.trace.clear();
        runSteps(600);
        assertThat(port.trace).noneMatch(line -> line.contains("BatchesClosed"));

        port.unverified.clear();
        runSteps(600);
        assertThat(operation().state()).isEqualTo(OperationState.DONE);
    }

    /** No election reveals the loss, and the target still has the keys of its other slots. */
    @ParameterizedTest(name = "by another leader: {0}")
    @ValueSource(booleans = {false, true})
    void aTargetThatDroppedASlotGetsItsKeysBack(boolean replaced) {
        SlotSet slots = runUntilTargetOwnsSlots();
        dropSlot(slots.first());
        runSteps(200);
        assertThat(port.warnings).anyMatch(warning -> warning.startsWith("SLOTS_GIVEN_UP"));

        port.node(target().id()).owners.put(slots.first(), target().id());
        if (replaced) {
            replaceTheLeader();
        }
        runSteps(600);

        assertAllKeysOnTarget(slots);
    }

    /** Otherwise the new leader would repeat the cutover and find the replication history intact. */
    @Test
    void aNewLeaderDetectsADroppedSlot() {
        SlotSet slots = runUntilTargetOwnsSlots();
        dropSlot(slots.first());
        replaceTheLeader();
        runSteps(600);

        assertAllKeysOnTarget(slots);
    }

    /** Otherwise the target would get back the keys that its clients have deleted. */
    @Test
    void aTargetThatIsTooBusyToReportItsSlotsHasNotLostThem() {
        SlotSet slots = runUntilTargetOwnsSlots();
        port.busy.put(target().id(), port.ownedSlots(target()).minus(slots));
        runSteps(200);
        assertThat(operation().state()).isEqualTo(OperationState.RUNNING);

        port.busy.clear();
        runSteps(600);

        assertAllKeysOnTarget(slots);
        assertThat(port.warnings).isEmpty();
        assertThat(port.trace).noneMatch(line -> line.contains("RestoreKeys"));
    }

    /**
     * This happens after a manual takeover during the cutover. Valkey deletes its keys when it learns that another node
     * owns slots that it claims.
     */
    @Test
    void aSourceThatRegainedSlotsReleasesThemBeforeTheTargetClaimsThem() {
        SlotSet slots = runUntilTargetOwnsSlots();
        NodeId source = port.state.map().shard("s1").orElseThrow().primary().id();
        dropSlot(slots.first());
        port.node(source).owners.put(slots.first(), source);
        replaceTheLeader();
        port.trace.clear();
        runSteps(600);

        assertThat(port.trace)
                .filteredOn(line -> line.contains("CutOverSlots[slots=" + slots + ","))
                .first(STRING)
                .contains("sourceOnly=true");
        assertAllKeysOnTarget(slots);
    }

    @ParameterizedTest(name = "the nodes had cut over: {0}")
    @ValueSource(booleans = {false, true})
    void aNewLeaderDoesNotRestoreDeletedKeys(boolean taken) {
        SlotSet slots = taken ? runUntilTargetOwnsSlots() : runUntilCutover();
        FakeSlots node = port.node(target().id());
        replaceTheLeader();
        runUntilTargetOwnsSlots();
        node.keys.remove(slots.first());
        runSteps(600);

        assertThat(operation().state()).isEqualTo(OperationState.DONE);
        assertThat(port.trace).anyMatch(line -> line.contains("RestoreKeys"));
        assertThat(node.keys).doesNotContainKey(slots.first());
    }

    /** That cutover ends the write pauses of both nodes. */
    @Test
    void noSwitchoverStartsDuringTheCutoverOfARecoveredTarget() {
        runUntilCutover();
        port.down.add(target().id());
        runSteps(100);
        assertThat(migrator.isInCutover("s2"))
                .as("only the source has cut over")
                .isFalse();

        port.down.clear();
        while (port.pending.stream().noneMatch(command -> command.description().contains("sourceOnly=false"))) {
            port.step(random, 0);
            migrator.reconcile();
        }

        assertThat(migrator.isInCutover("s2")).isTrue();
    }

    /** With only some keys restored, the target would look as if its clients had deleted the others. */
    @Test
    void aNewLeaderCompletesAnInterruptedRestore() {
        SlotSet slots = runUntilTargetOwnsSlots();
        FakeSlots successor = port.node(replaceTheTargetsPrimary().id());
        slots.stream().forEach(successor.keys::remove);
        while (port.trace.stream()
                        .filter(line -> line.contains("RestoreKeys[slots=" + slots))
                        .count()
                < 2) {
            runSteps(1);
        }
        assertThat(slots.stream().filter(successor.keys::containsKey))
                .isNotEmpty()
                .hasSizeLessThan(slots.size());
        replaceTheLeader();
        runSteps(600);

        assertAllKeysOnTarget(slots);
    }

    /** The second new primary does not know the replication history in which the copy ended. */
    @ParameterizedTest(name = "each under another leader: {0}")
    @ValueSource(booleans = {false, true})
    void theEndOfACopyIsFoundAfterTwoElections(boolean replaced) {
        runUntilCutover();
        port.unverified.add("s2");
        runSteps(50);
        ReplicationPosition position = FakePort.COPIED;
        for (int i = 0; i < 2; i++) {
            port.fork = Optional.of(new HistoryFork(position, position.idPrefix() + 1));
            position = new ReplicationPosition(position.idPrefix() + 1, position.offset());
            replaceTheTargetsPrimary();
            runSteps(50);
            if (replaced) {
                replaceTheLeader();
            }
        }
        port.unverified.clear();
        runSteps(600);

        assertThat(operation().state()).isEqualTo(OperationState.DONE);
        assertThat(firstRestore()).contains(position.toString());
    }

    /** The primary has restarted empty. Its replica has all keys except those that clients have deleted. */
    @ParameterizedTest(name = "its successor is elected: {0}")
    @ValueSource(booleans = {false, true})
    void nothingIsRestoredOrPurgedWhileTheTargetPrimaryMayBeReplaced(boolean elected) {
        SlotSet slots = runUntilTargetOwnsSlots();
        replaceTheLeader();
        while (port.pending.stream().noneMatch(next -> next.description().contains("RestoreKeys[slots=" + slots))) {
            port.step(random, 0);
            migrator.reconcile();
        }
        (elected ? port.changing : port.unverified).add("s2");
        port.pending.forEach(lost -> lost.lose().run());
        port.pending.clear();
        port.trace.clear();
        runSteps(200);

        assertThat(port.trace)
                .noneMatch(line -> line.contains("RestoreKeys") || line.contains("PurgeSlots[slots=" + slots));
    }

    /** A server changes its replication ID when it creates the backlog for its first replica. */
    @ParameterizedTest(name = "the same process: {0}")
    @ValueSource(booleans = {false, true})
    void aSuccessorThatChangesItsReplicationIdStillHasAllKeys(boolean same) {
        runUntilCutover();
        port.unverified.add("s2");
        runSteps(50);
        port.fork = Optional.of(new HistoryFork(FakePort.COPIED, 8));
        Node successor = replaceTheTargetsPrimary();
        runSteps(50);
        String history = "00000000000a";
        port.data = Optional.of(
                new DataReport("a", same ? port.runId(successor) : "another", history, Optional.empty(), 1, -1, 0, ""));
        port.unverified.clear();
        runSteps(600);

        assertThat(firstRestore())
                .contains((same
                                ? ReplicationPosition.of(history, 0)
                                : new ReplicationPosition(8, FakePort.COPIED.offset()))
                        .toString());
    }

    /** The copy ended at offset 4711 of replication history 7. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({"000000000007:4712:1, true", "000000000007:4711:1, false", "000000000008:9000:1, false"})
    void theReplicationHistoryOfARestartedTargetShowsWhetherItHadAllKeys(String storedHistory, boolean proves) {
        runUntilTargetOwnsSlots();
        String history = "00000000000a";
        port.data = Optional.of(new DataReport(
                "a2", "run", history, Optional.of(ReplicationHistory.parse(storedHistory)), 1, -1, 0, ""));
        replaceTheLeader();
        runSteps(600);

        assertThat(firstRestore()).contains((proves ? ReplicationPosition.of(history, 0) : FakePort.COPIED).toString());
    }

    @ParameterizedTest(name = "may trim: {0}, owns the slots: {1}")
    @CsvSource({"true, false, false", "true, true, true", "false, false, true"})
    void aSuccessorsHistoryProvesNothingIfItsTakeoverMayHaveDeletedKeys(
            boolean trimming, boolean owns, boolean proves) {
        port.trimming = trimming;
        SlotSet slots = runUntilCutover();
        migrator.reconcile();
        Node successor = replaceTheTargetsPrimary();
        Node owner =
                owns ? successor : port.state.map().shard("s1").orElseThrow().primary();
        slots.stream().forEach(slot -> port.node(successor.id()).owners.put(slot, owner.id()));

        runSteps(600);

        assertThat(operation().state()).isEqualTo(OperationState.DONE);
        assertThat(firstRestore()).contains((proves ? FakePort.COPIED : ReplicationPosition.NOWHERE).toString());
    }
}
