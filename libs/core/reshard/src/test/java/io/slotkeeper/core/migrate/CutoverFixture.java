package io.slotkeeper.core.migrate;

import static io.slotkeeper.core.fixture.Samples.AT;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.options.MigrationOptions;
import io.slotkeeper.core.raftlog.Election;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.OperationRecord.OperationStarted;
import io.slotkeeper.core.raftlog.PrimaryActivated;
import io.slotkeeper.core.raftlog.PrimaryElected;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Migrates ten slots from s1 to s2, and lets a test replace the leader or the target around the cutover. */
abstract class CutoverFixture {
    private static final MigrationOptions OPTIONS = new MigrationOptions(4, 2, 4, 16, 20);

    final FakePort port = new FakePort(Samples.after(
            Samples.formed(),
            new OperationStarted(
                    1,
                    new OperationPlan(OperationKind.MOVE, "s2", "move.", List.of(Samples.move("0-9"))),
                    MoveSettings.DEFAULTS,
                    AT)));

    Migrator migrator = new Migrator(port, OPTIONS);
    final Random random = new Random(1);

    void runSteps(int steps) {
        for (int i = 0; i < steps; i++) {
            migrator.reconcile();
            port.step(random, 0);
        }
    }

    Operation operation() {
        return port.state.operations().find(1).orElseThrow();
    }

    String firstRestore() {
        return port.trace.stream()
                .filter(line -> line.contains("RestoreKeys"))
                .findFirst()
                .orElseThrow();
    }

    Node target() {
        return port.state.map().shard("s2").orElseThrow().primary();
    }

    void dropSlot(int slot) {
        FakeSlots node = port.node(target().id());
        node.owners.put(
                slot, port.state.map().shard("s1").orElseThrow().primary().id());
        node.keys.remove(slot);
    }

    void assertAllKeysOnTarget(SlotSet slots) {
        assertThat(operation().state()).isEqualTo(OperationState.DONE);
        assertThat(slots.stream().mapToObj(port.node(target().id()).keys::get)).containsOnly(FakePort.KEYS_PER_SLOT);
    }

    void replaceTheLeader() {
        port.loseLeader(random);
        migrator = new Migrator(port, OPTIONS);
    }

    SlotSet runUntilTargetOwnsSlots() {
        SlotSet slots = runUntilCutover();
        while (!port.ownedSlots(target()).containsAll(slots)) {
            runSteps(1);
        }
        return slots;
    }

    Node replaceTheTargetsPrimary() {
        Shard target = port.state.map().shard("s2").orElseThrow();
        Node successor = target.replicas().get(0);
        long epoch = port.state.nextElectionEpoch(target);
        port.apply(new PrimaryElected(
                new Election(
                        "s2",
                        epoch,
                        ElectionKind.FAILOVER,
                        successor.id(),
                        target.primary().id(),
                        "PRIMARY_CRASHED",
                        0,
                        AT),
                target.epoch(),
                "Because."));
        port.failOver("s2", successor, target.primary().id());
        port.apply(new PrimaryActivated("s2", epoch, Map.of(), AT));
        return successor;
    }

    SlotSet runUntilCutover() {
        while (!port.hasBatch(SlotBatch.State.SWITCHED)) {
            runSteps(1);
        }
        return operation().journal().batches().stream()
                .filter(batch -> batch.state() == SlotBatch.State.SWITCHED)
                .findFirst()
                .orElseThrow()
                .move()
                .slots();
    }
}
