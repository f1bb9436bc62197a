package io.slotkeeper.core.migrate;

import static io.slotkeeper.core.fixture.Samples.AT;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.MoveWindow;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.options.MigrationOptions;
import io.slotkeeper.core.protocol.HistoryFork;
import io.slotkeeper.core.protocol.HistoryPoint;
import io.slotkeeper.core.record.Election;
import io.slotkeeper.core.record.ElectionKind;
import io.slotkeeper.core.record.OperationChanged;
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

/** Slots stay where they are while their keys would be worse off with the target: ten of s1 are to move to s2. */
class CarefulMoveTest {
    private final FakePort port = new FakePort(Samples.after(
            Samples.formed(),
            new OperationStarted(
                    1,
                    new OperationPlan(OperationKind.MOVE, "s2", "move.", List.of(Samples.move("0-9"))),
                    MoveSettings.DEFAULTS,
                    AT)));

    private final Migrator migrator = new Migrator(port, new MigrationOptions(4, 2, 4, 16, 20, false));
    private final Random random = new Random(1);

    private void go(int steps) {
        for (int i = 0; i < steps; i++) {
            migrator.attend();
            port.step(random, 0);
        }
    }

    private Operation operation() {
        return port.state.operations().find(1).orElseThrow();
    }

    /** Its replica was copying its data when it died, and was promoted without the keys; the source had deleted them. */
    @Test
    void slotsWaitForAReplicaOfTheirTarget() {
        port.replicaInTime = false;
        go(400);
        assertThat(operation().journal().progress().slotsDone()).isZero();
        assertThat(port.hasWindow(MoveWindow.State.COPYING)).isTrue();
        assertThat(port.trace).as("nobody's writes have waited").noneMatch(line -> line.contains("FINISH"));
        // The control loop attends to an answer at once; here that is a step of its own.
        for (int i = 0; i < 10 && migrator.trouble().isEmpty(); i++) {
            go(1);
        }
        assertThat(migrator.isHandingOver("s1")).as("nobody's writes wait").isFalse();
        assertThat(migrator.trouble().orElse("")).contains("no replica of shard s2 keeps up");

        port.replicaInTime = true;
        go(400);
        assertThat(operation().state()).isEqualTo(OperationState.DONE);
    }

    /** Another node may hold more than it has read from its disk. */
    @ParameterizedTest
    @ValueSource(strings = {"s1", "s2"})
    void slotsWaitWhileItIsOpenWhoseDataCounts(String shard) {
        port.unproven.add(shard);
        go(400);
        assertThat(port.trace).noneMatch(line -> line.contains("CopySlots") || line.contains("SetSlots"));
        assertThat(migrator.trouble().orElse("")).contains("shard " + shard + " has just started");

        port.unproven.clear();
        go(400);
        assertThat(operation().state()).isEqualTo(OperationState.DONE);
    }

    @Test
    void aReplicaThatStaysDownIsNotWaitedForForEver() {
        port.replicaInTime = false;
        Shard target = port.state.map().shard("s2").orElseThrow();
        target.replicas().forEach(replica -> port.down.add(replica.id()));
        long begun = port.nanos;
        while (operation().journal().progress().slotsDone() == 0 && port.nanos - begun < 60_000_000_000L) {
            go(1);
        }
        assertThat((port.nanos - begun) / 1_000_000_000).isBetween(10L, 30L);

        assertThat(operation().journal().progress().slotsDone())
                .as("slots that have moved with the first window")
                .isLessThan(10);
        begun = port.nanos;
        while (operation().state() != OperationState.DONE && port.nanos - begun < 60_000_000_000L) {
            go(1);
        }
        assertThat((port.nanos - begun) / 1_000_000_000)
                .as("seconds for the windows that follow")
                .isLessThan(10);
    }

    @Test
    void aTargetWithoutRoomIsSentNothing() {
        port.memoryLeft = Optional.of(50L);
        go(300);
        assertThat(operation().state()).isEqualTo(OperationState.PAUSED);
        assertThat(operation().status().code()).isEqualTo("TARGET_OUT_OF_MEMORY");
        assertThat(operation().status().text()).contains("shard s2 has room for 50", "maxmemory");
        assertThat(port.trace).noneMatch(line -> line.contains("CopySlots"));
        assertThat(operation().journal().windows()).isEmpty();

        port.memoryLeft = Optional.of(1000L);
        port.apply(new OperationChanged(
                1, OperationState.PAUSED, new OperationStatus(OperationState.RUNNING, "RESUME_REQUESTED", ""), AT));
        go(400);
        assertThat(operation().state()).isEqualTo(OperationState.DONE);
    }

    /** The source deletes its copies only when the new primary has them all again. */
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
                .as("what clients have deleted since the copy ended can be told from what was lost")
                .anyMatch(line -> line.contains("RestoreKeys") && line.contains(FakePort.COPIED.toString()));
    }

    /** No election says so, and the keys of its other slots are there. */
    @Test
    void aTargetThatGaveASlotUpGetsItsKeysBack() {
        SlotSet given = goUntilSwitched();
        Node target = port.state.map().shard("s2").orElseThrow().primary();
        while (!port.owned(target).containsAll(given)) {
            go(1);
        }
        FakeSlots node = port.node(target.id());
        node.owners.put(
                given.first(),
                port.state.map().shard("s1").orElseThrow().primary().id());
        node.keys.remove(given.first());
        go(200);
        assertThat(port.warnings).anyMatch(warning -> warning.startsWith("SLOTS_GIVEN_UP"));

        node.owners.put(given.first(), target.id());
        go(600);

        assertThat(operation().state()).isEqualTo(OperationState.DONE);
        assertThat(given.stream().mapToObj(node.keys::get)).containsOnly(FakePort.KEYS_PER_SLOT);
    }

    /** The second one does not remember the history in which the copy ended. */
    @Test
    void theEndOfACopyIsFoundAfterTwoElections() {
        goUntilSwitched();
        port.unproven.add("s2");
        go(50);
        HistoryPoint place = FakePort.COPIED;
        for (int i = 0; i < 2; i++) {
            port.fork = Optional.of(new HistoryFork(place, place.history() + 1));
            place = new HistoryPoint(place.history() + 1, place.offset());
            replaceTheTargetsPrimary();
            go(50);
        }
        port.unproven.clear();
        go(600);

        assertThat(operation().state()).isEqualTo(OperationState.DONE);
        assertThat(port.trace)
                .filteredOn(line -> line.contains("RestoreKeys"))
                .first()
                .asString()
                .contains(place.toString());
    }

    @ParameterizedTest(name = "may trim: {0}, owns the slots: {1}")
    @CsvSource({"true, false, false", "true, true, true", "false, false, true"})
    void aSuccessorsHistoryProvesNothingIfItsTakeoverMayHaveDeletedKeys(
            boolean trimming, boolean owns, boolean proves) {
        port.trimming = trimming;
        SlotSet given = goUntilSwitched();
        migrator.attend();
        Node heir = replaceTheTargetsPrimary();
        Node owner = owns ? heir : port.state.map().shard("s1").orElseThrow().primary();
        given.stream().forEach(slot -> port.node(heir.id()).owners.put(slot, owner.id()));

        go(600);

        assertThat(operation().state()).isEqualTo(OperationState.DONE);
        assertThat(port.trace)
                .filteredOn(line -> line.contains("RestoreKeys"))
                .first()
                .asString()
                .contains((proves ? FakePort.COPIED : HistoryPoint.NOWHERE).toString());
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
        while (!port.hasWindow(MoveWindow.State.SWITCHED)) {
            go(1);
        }
        return operation().journal().windows().stream()
                .filter(window -> window.state() == MoveWindow.State.SWITCHED)
                .findFirst()
                .orElseThrow()
                .move()
                .slots();
    }
}
