package io.slotkeeper.core.migrate;

import static io.slotkeeper.core.fixture.Samples.AT;
import static io.slotkeeper.core.fixture.Samples.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.observation.OpenSlots;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.options.MigrationOptions;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.LayoutRecord.ShardReassigned;
import io.slotkeeper.core.raftlog.OperationRecord.OperationChanged;
import io.slotkeeper.core.raftlog.OperationRecord.OperationStarted;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.proptest.Property;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Base class for migration tests, with the invariants that must always hold. One operation migrates ten slots from s1
 * (primary 1) to s2 (primary 4) in batches of four.
 */
abstract class MigrationFixture {
    static final String SLOTS = "0-9";
    static final MigrationOptions OPTIONS = new MigrationOptions(4, 2, 4, 16, 20);

    FakePort port = new FakePort(started(Samples.formed()));
    Migrator migrator = new Migrator(port, OPTIONS);

    /** Checks a property with a new migration for each try, because all tries share the test instance. */
    void checkProperty(int tries, Property.Body body) {
        Property.check(tries, input -> {
            reset();
            body.run(input);
        });
    }

    void reset() {
        port = new FakePort(started(Samples.formed()));
        migrator = new Migrator(port, OPTIONS);
    }

    static ClusterState started(ClusterState state) {
        OperationPlan plan = new OperationPlan(OperationKind.MOVE, "s2", "move.", List.of(Samples.move(SLOTS)));
        return Samples.after(state, new OperationStarted(1, plan, MoveSettings.DEFAULTS, AT));
    }

    void run(long seed, double lossProbability) {
        Random random = new Random(seed);
        for (int i = 0; i < 5000 && operation().isLive(); i++) {
            migrator.reconcile();
            port.step(random, lossProbability);
            checkInvariants();
        }
    }

    /** Runs until the condition is false, which it must become. Commands that were just sent are still pending then. */
    void runWhile(Random random, BooleanSupplier condition) {
        migrator.reconcile();
        for (int steps = 0; condition.getAsBoolean(); steps++) {
            assertThat(steps).as("the number of steps").isLessThan(5000);
            port.step(random, 0);
            if (condition.getAsBoolean()) {
                migrator.reconcile();
            }
        }
    }

    Operation operation() {
        return port.state.operations().find(1).orElseThrow();
    }

    /** Checks the invariants that must hold after every step. */
    void checkInvariants() {
        assertThat(port.keysEverywhere(SlotSet.parse(SLOTS)))
                .as(() -> "no key is lost or duplicated: " + traceTail())
                .isEqualTo(10 * FakePort.KEYS_PER_SLOT);
        SlotSet underMigration = OpenSlots.underMigration(port.state);
        for (var node : port.ids()) {
            port.node(node)
                    .importing
                    .keySet()
                    .forEach(slot -> assertThat(underMigration.contains(slot))
                            .as("open slot %d of %s belongs to a batch", slot, node)
                            .isTrue());
            port.node(node)
                    .migrating
                    .keySet()
                    .forEach(slot -> assertThat(underMigration.contains(slot))
                            .as("open slot %d of %s belongs to a batch", slot, node)
                            .isTrue());
        }
        for (int slot : SlotSet.parse(SLOTS).stream().toArray()) {
            checkKeysReachable(slot);
        }
    }

    /**
     * Checks that a client that contacts the slot's owner in the map either finds the keys there or is redirected to
     * them.
     */
    void checkKeysReachable(int slot) {
        Shard owner = port.state.map().ownerOf(slot).orElseThrow();
        if (owner.state() != ShardState.ACTIVE) {
            return;
        }
        FakeSlots at = port.node(owner.primary().id());
        long here = at.keys.getOrDefault(slot, 0L);
        var askTarget = at.migrating.get(slot);
        var movedTo = at.owners.get(slot);
        if (askTarget != null
                && port.state.map().shards().stream()
                        .noneMatch(s -> s.primary().id().equals(askTarget))) {
            // The redirect points to a crashed node, so the client gets no reply rather than a wrong one.
            return;
        }
        long there = askTarget != null
                ? port.node(askTarget).keys.getOrDefault(slot, 0L)
                : movedTo.equals(owner.primary().id())
                        ? 0
                        : port.node(movedTo).keys.getOrDefault(slot, 0L);
        boolean viaSource = !movedTo.equals(owner.primary().id())
                && port.node(movedTo).migrating.containsKey(slot)
                && at.importing.containsKey(slot);
        assertThat(here + there > 0 || viaSource)
                .as("keys of slot %d can be found: %s", slot, port.trace)
                .isTrue();
    }

    void checkMoved() {
        assertThat(operation().state()).as(traceTail()).isEqualTo(OperationState.DONE);
        SlotSet slots = SlotSet.parse(SLOTS);
        assertThat(port.state.map().shard("s2").orElseThrow().slots().containsAll(slots))
                .isTrue();
        checkClosed();
        slots.stream()
                .forEach(slot -> assertThat(port.node(port.state
                                        .map()
                                        .shard("s2")
                                        .orElseThrow()
                                        .primary()
                                        .id())
                                .keys
                                .get(slot))
                        .isEqualTo(FakePort.KEYS_PER_SLOT));
    }

    void checkClosed() {
        assertThat(port.state.map().migrations()).isEmpty();
        port.ids().forEach(node -> {
            assertThat(port.node(node).importing).isEmpty();
            assertThat(port.node(node).migrating).isEmpty();
            assertThat(port.node(node).copies).isEmpty();
        });
    }

    String traceTail() {
        int from = Math.max(0, port.trace.size() - 30);
        return port.trace.subList(from, port.trace.size()).stream().collect(Collectors.joining("\n"));
    }

    List<FakePort.Pending> pendingMatching(String text) {
        return port.pending.stream().filter(p -> p.description().contains(text)).toList();
    }

    /** Crashes all nodes of a shard and reassigns its slots to another shard. */
    void loseShard(String id, String recipient) {
        Shard lost = port.state.map().shard(id).orElseThrow();
        lost.nodes().forEach(node -> port.crash(node.id()));
        while (lost.state() != ShardState.LOST) {
            // The record is rejected if a batch was handed over just before.
            port.apply(new ShardReassigned(id, lost.epoch(), new TreeMap<>(Map.of(recipient, lost.slots())), AT));
            lost = port.state.map().shard(id).orElseThrow();
        }
    }

    void change(OperationState from, OperationState to, String code) {
        port.apply(new OperationChanged(1, from, new OperationStatus(to, code, ""), AT));
    }
}
