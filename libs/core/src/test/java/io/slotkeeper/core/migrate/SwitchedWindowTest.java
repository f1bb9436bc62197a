package io.slotkeeper.core.migrate;

import static io.slotkeeper.core.fixture.Samples.AT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.options.MigrationOptions;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.HistoryFork;
import io.slotkeeper.core.protocol.ReplicationPosition;
import io.slotkeeper.core.protocol.ReplicationHistory;
import io.slotkeeper.core.record.Election;
import io.slotkeeper.core.record.ElectionKind;
import io.slotkeeper.core.record.OperationStarted;
import io.slotkeeper.core.record.PrimaryActivated;
import io.slotkeeper.core.record.PrimaryElected;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that keys which the target loses after a cutover are restored, and that keys which clients delete are not.
 * Each test migrates ten slots from s1 to s2.
 */
class SwitchedWindowTest {
    private static final MigrationOptions OPTIONS = new MigrationOptions(4, 2, 4, 16, 20, false);

    private final FakePort port = new FakePort(Samples.after(
            Samples.formed(),
            new OperationStarted(
                    1,
                    new OperationPlan(OperationKind.MOVE, "s2", "move.", List.of(Samples.move("0-9"))),
                    MoveSettings.DEFAULTS,
                    AT)));

    private Migrator migrator = new Migrator(port, OPTIONS);
    private final Random random = new Random(1);

    private void go(int steps) {
        for (int i = 0; i < steps; i++) {
            migrator.reconcile();
            port.step(random, 0);
        }
    }

    private Operation operation() {
        return port.state.operations().find(1).orElseThrow();
    }

    /** The source deletes its leftover keys only after the new primary has all keys again. */
    @Test
    void aNewPrimaryOfTheTargetGetsWhatItLacks() {
        SlotSet given = goUntilSwitched();
        Shard target = port.state.map().shard("s2").orElseThrow();
        port.down.add(target.primary().id());
        Node heir = replaceTheTargetsPrimary();
        given.stream().forEach(slot -> {
            port.node(heir.id()).keys.remove(slot);
            port.node(heir.id()).copies.remove(slot);
        });
        go(600);

        assertThat(operation().state()).isEqualTo(OperationState.DONE);
        assertThat(port.keysEverywhere(SlotSet.parse("0-9"))).isEqualTo(10 * FakePort.KEYS_PER_SLOT);
        assertThat(given.stream().mapToObj(port.node(heir.id()).keys::get)).containsOnly(FakePort.KEYS_PER_SLOT);
        assertThat(port.trace)
                .as("the copy's end position distinguishes deleted keys from lost keys")
                .anyMatch(line -> line.contains("RestoreKeys") && line.contains(FakePort.COPIED.toString()));
    }

    /**
     * The source has restarted empty and finds nothing to delete. Its replica still has all leftover keys and is about
     * to be promoted.
     */
    @Test
    void whatASourceSaysThatHasRestartedClosesNoWindow() {
        goUntilTaken();
        while (port.pending.stream().noneMatch(order -> order.what().contains("PurgeSlots"))) {
            port.step(random, 0);
            migrator.reconcile();
        }
        port.restarts.put(port.state.map().shard("s1").orElseThrow().primary().id(), 1);
        port.unproven.add("s1");
        port.trace.clear();
        go(600);
        assertThat(port.trace).noneMatch(line -> line.contains("BatchesClosed"));

        port.unproven.clear();
        go(600);
        assertThat(operation().state()).isEqualTo(OperationState.DONE);
    }

    /** No election reveals the loss, and the target still has the keys of its other slots. */
    @ParameterizedTest(name = "by another leader: {0}")
    @ValueSource(booleans = {false, true})
    void aTargetThatGaveASlotUpGetsItsKeysBack(boolean replaced) {
        SlotSet given = goUntilTaken();
        giveUp(given.first());
        go(200);
        assertThat(port.warnings).anyMatch(warning -> warning.startsWith("SLOTS_GIVEN_UP"));

        port.node(target().id()).owners.put(given.first(), target().id());
        if (replaced) {
            replaceTheLeader();
        }
        go(600);

        assertWhole(given);
    }

    /** Otherwise the new leader would repeat the cutover and find the replication history intact. */
    @Test
    void aNewLeaderSeesThatASlotWasGivenUp() {
        SlotSet given = goUntilTaken();
        giveUp(given.first());
        replaceTheLeader();
        go(600);

        assertWhole(given);
    }

    /** Otherwise the target would get back the keys that its clients have deleted. */
    @Test
    void aTargetThatIsTooBusyToTellOfItsSlotsHasNotLostThem() {
        SlotSet given = goUntilTaken();
        port.busy.put(target().id(), port.ownedSlots(target()).minus(given));
        go(200);
        assertThat(operation().state()).isEqualTo(OperationState.RUNNING);

        port.busy.clear();
        go(600);

        assertWhole(given);
        assertThat(port.warnings).isEmpty();
        assertThat(port.trace).noneMatch(line -> line.contains("RestoreKeys"));
    }

    /**
     * This happens after a manual takeover during the cutover. Valkey deletes its keys when it learns that another node
     * owns slots that it claims.
     */
    @Test
    void aSourceThatHasWonSlotsBackGivesThemUpBeforeTheTargetClaimsThem() {
        SlotSet given = goUntilTaken();
        NodeId source = port.state.map().shard("s1").orElseThrow().primary().id();
        giveUp(given.first());
        port.node(source).owners.put(given.first(), source);
        replaceTheLeader();
        port.trace.clear();
        go(600);

        assertThat(port.trace)
                .filteredOn(line -> line.contains("CutOverSlots[slots=" + given + ","))
                .first(STRING)
                .contains("sourceOnly=true");
        assertWhole(given);
    }

    @ParameterizedTest(name = "the nodes had cut over: {0}")
    @ValueSource(booleans = {false, true})
    void aNewLeaderLeavesDeletedWhatClientsHaveDeleted(boolean taken) {
        SlotSet given = taken ? goUntilTaken() : goUntilSwitched();
        FakeSlots node = port.node(target().id());
        replaceTheLeader();
        goUntilTaken();
        node.keys.remove(given.first());
        go(600);

        assertThat(operation().state()).isEqualTo(OperationState.DONE);
        assertThat(port.trace).anyMatch(line -> line.contains("RestoreKeys"));
        assertThat(node.keys).doesNotContainKey(given.first());
    }

    /** That cutover ends the write pauses of both nodes. */
    @Test
    void noSwitchoverBeginsWhileATargetThatIsBackIsSwitched() {
        goUntilSwitched();
        port.down.add(target().id());
        go(100);
        assertThat(migrator.isInCutover("s2")).as("only the source has cut over").isFalse();

        port.down.clear();
        while (port.pending.stream().noneMatch(order -> order.what().contains("sourceOnly=false"))) {
            port.step(random, 0);
            migrator.reconcile();
        }

        assertThat(migrator.isInCutover("s2")).isTrue();
    }

    /** With only some keys restored, the target would look as if its clients had deleted the others. */
    @Test
    void aNewLeaderEndsWhatTheLastBeganToRestore() {
        SlotSet given = goUntilTaken();
        FakeSlots heir = port.node(replaceTheTargetsPrimary().id());
        given.stream().forEach(heir.keys::remove);
        while (port.trace.stream()
                        .filter(line -> line.contains("RestoreKeys[slots=" + given))
                        .count()
                < 2) {
            go(1);
        }
        assertThat(given.stream().filter(heir.keys::containsKey)).isNotEmpty().hasSizeLessThan(given.size());
        replaceTheLeader();
        go(600);

        assertWhole(given);
    }

    @Test
    void theReleaseBeforeCanReadAllThatIsWrittenForIt() {
        port.level = 0;
        SlotSet given = goUntilTaken();
        FakeSlots heir = port.node(replaceTheTargetsPrimary().id());
        given.stream().forEach(heir.keys::remove);
        go(600);

        assertWhole(given);
        assertThat(port.trace).noneMatch(line -> line.contains("BatchCutOver") || line.contains("CopyEndChanged"));
    }

    /** The second new primary does not know the replication history in which the copy ended. */
    @ParameterizedTest(name = "each under another leader: {0}")
    @ValueSource(booleans = {false, true})
    void theEndOfACopyIsFoundAfterTwoElections(boolean replaced) {
        goUntilSwitched();
        port.unproven.add("s2");
        go(50);
        ReplicationPosition place = FakePort.COPIED;
        for (int i = 0; i < 2; i++) {
            port.fork = Optional.of(new HistoryFork(place, place.idPrefix() + 1));
            place = new ReplicationPosition(place.idPrefix() + 1, place.offset());
            replaceTheTargetsPrimary();
            go(50);
            if (replaced) {
                replaceTheLeader();
            }
        }
        port.unproven.clear();
        go(600);

        assertThat(operation().state()).isEqualTo(OperationState.DONE);
        assertThat(firstRestore()).contains(place.toString());
    }

    /** The primary has restarted empty. Its replica has all keys except those that clients have deleted. */
    @ParameterizedTest(name = "its successor is elected: {0}")
    @ValueSource(booleans = {false, true})
    void nothingIsAskedOfAPrimaryThatMayBeReplaced(boolean elected) {
        SlotSet given = goUntilTaken();
        replaceTheLeader();
        while (port.pending.stream().noneMatch(next -> next.what().contains("RestoreKeys[slots=" + given))) {
            port.step(random, 0);
            migrator.reconcile();
        }
        (elected ? port.changing : port.unproven).add("s2");
        port.pending.forEach(lost -> lost.lose().run());
        port.pending.clear();
        port.trace.clear();
        go(200);

        assertThat(port.trace)
                .noneMatch(line -> line.contains("RestoreKeys") || line.contains("PurgeSlots[slots=" + given));
    }

    /** A server changes its replication ID when it creates the backlog for its first replica. */
    @ParameterizedTest(name = "the same process: {0}")
    @ValueSource(booleans = {false, true})
    void aSuccessorThatRenamesItsHistoryStillHasAllKeys(boolean same) {
        goUntilSwitched();
        port.unproven.add("s2");
        go(50);
        port.fork = Optional.of(new HistoryFork(FakePort.COPIED, 8));
        Node heir = replaceTheTargetsPrimary();
        go(50);
        String history = "00000000000a";
        port.data = Optional.of(
                new DataReport("a", same ? port.runId(heir) : "another", history, Optional.empty(), 1, -1, 0, ""));
        port.unproven.clear();
        go(600);

        assertThat(firstRestore())
                .contains((same ? ReplicationPosition.of(history, 0) : new ReplicationPosition(8, FakePort.COPIED.offset()))
                        .toString());
    }

    /** The copy ended at offset 4711 of replication history 7. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({"000000000007:4712:1, true", "000000000007:4711:1, false", "000000000008:9000:1, false"})
    void theLineageOfATargetThatHasRestartedSaysWhetherItHadAllKeys(String lineage, boolean proves) {
        goUntilTaken();
        String history = "00000000000a";
        port.data =
                Optional.of(new DataReport("a2", "run", history, Optional.of(ReplicationHistory.parse(lineage)), 1, -1, 0, ""));
        replaceTheLeader();
        go(600);

        assertThat(firstRestore()).contains((proves ? ReplicationPosition.of(history, 0) : FakePort.COPIED).toString());
    }

    @ParameterizedTest(name = "may trim: {0}, owns the slots: {1}")
    @CsvSource({"true, false, false", "true, true, true", "false, false, true"})
    void aSuccessorsHistoryProvesNothingIfItsTakeoverMayHaveDeletedKeys(
            boolean trimming, boolean owns, boolean proves) {
        port.trimming = trimming;
        SlotSet given = goUntilSwitched();
        migrator.reconcile();
        Node heir = replaceTheTargetsPrimary();
        Node owner = owns ? heir : port.state.map().shard("s1").orElseThrow().primary();
        given.stream().forEach(slot -> port.node(heir.id()).owners.put(slot, owner.id()));

        go(600);

        assertThat(operation().state()).isEqualTo(OperationState.DONE);
        assertThat(firstRestore()).contains((proves ? FakePort.COPIED : ReplicationPosition.NOWHERE).toString());
    }

    private String firstRestore() {
        return port.trace.stream()
                .filter(line -> line.contains("RestoreKeys"))
                .findFirst()
                .orElseThrow();
    }

    private Node target() {
        return port.state.map().shard("s2").orElseThrow().primary();
    }

    private void giveUp(int slot) {
        FakeSlots node = port.node(target().id());
        node.owners.put(
                slot, port.state.map().shard("s1").orElseThrow().primary().id());
        node.keys.remove(slot);
    }

    private void assertWhole(SlotSet given) {
        assertThat(operation().state()).isEqualTo(OperationState.DONE);
        assertThat(given.stream().mapToObj(port.node(target().id()).keys::get)).containsOnly(FakePort.KEYS_PER_SLOT);
    }

    private void replaceTheLeader() {
        port.loseLeader(random);
        migrator = new Migrator(port, OPTIONS);
    }

    private SlotSet goUntilTaken() {
        SlotSet given = goUntilSwitched();
        while (!port.ownedSlots(target()).containsAll(given)) {
            go(1);
        }
        return given;
    }

    private Node replaceTheTargetsPrimary() {
        Shard target = port.state.map().shard("s2").orElseThrow();
        Node heir = target.replicas().get(0);
        long epoch = port.state.nextElectionEpoch(target);
        port.apply(new PrimaryElected(
                new Election(
                        "s2",
                        epoch,
                        ElectionKind.FAILOVER,
                        heir.id(),
                        target.primary().id(),
                        "PRIMARY_CRASHED",
                        0,
                        AT),
                target.epoch(),
                "Because."));
        port.failOver("s2", heir, target.primary().id());
        port.apply(new PrimaryActivated("s2", epoch, Map.of(), AT));
        return heir;
    }

    private SlotSet goUntilSwitched() {
        while (!port.hasWindow(SlotBatch.State.SWITCHED)) {
            go(1);
        }
        return operation().journal().batches().stream()
                .filter(batch -> batch.state() == SlotBatch.State.SWITCHED)
                .findFirst()
                .orElseThrow()
                .move()
                .slots();
    }
}
