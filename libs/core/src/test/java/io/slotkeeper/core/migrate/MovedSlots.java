package io.slotkeeper.core.migrate;

import static io.slotkeeper.core.fixture.Samples.AT;
import static io.slotkeeper.core.fixture.Samples.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.context.OpenSlots;
import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.options.MigrationOptions;
import io.slotkeeper.core.record.ClusterState;
import io.slotkeeper.core.record.OperationChanged;
import io.slotkeeper.core.record.OperationStarted;
import io.slotkeeper.core.record.ShardReassigned;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.proptest.Property;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Base class for migration tests, with the invariants that must always hold. One operation migrates ten slots from s1
 * (primary 1) to s2 (primary 4) in batches of four.
 */
abstract class MovedSlots {
    static final String SLOTS = "0-9";
    static final MigrationOptions OPTIONS = new MigrationOptions(4, 2, 4, 16, 20, true);

    FakePort port = new FakePort(started(Samples.formed()));
    Migrator migrator = new Migrator(port, OPTIONS);

    /** Checks a property with a new migration for each try, because all tries share the test instance. */
    void checkProperty(int tries, Property.Body body) {
        Property.check(tries, input -> {
            beginAnew();
            body.run(input);
        });
    }

    void beginAnew() {
        port = new FakePort(started(Samples.formed()));
        migrator = new Migrator(port, OPTIONS);
    }

    static ClusterState started(ClusterState state) {
        OperationPlan plan = new OperationPlan(OperationKind.MOVE, "s2", "move.", List.of(Samples.move(SLOTS)));
        return Samples.after(state, new OperationStarted(1, plan, MoveSettings.DEFAULTS, AT));
    }

    void run(long seed, double losing) {
        Random random = new Random(seed);
        for (int i = 0; i < 5000 && operation().isLive(); i++) {
            migrator.reconcile();
            port.step(random, losing);
            checkAlways();
        }
    }

    Operation operation() {
        return port.state.operations().find(1).orElseThrow();
    }

    /** Checks the invariants that must hold after every step. */
    void checkAlways() {
        assertThat(port.keysEverywhere(SlotSet.parse(SLOTS)))
                .as(() -> "no key is lost or duplicated: " + tail())
                .isEqualTo(10 * FakePort.KEYS_PER_SLOT);
        SlotSet mine = OpenSlots.underMigration(port.state);
        for (var node : port.ids()) {
            port.node(node).importing.keySet().forEach(slot -> assertThat(mine.contains(slot))
                    .as("open slot %d of %s belongs to a batch", slot, node)
                    .isTrue());
            port.node(node).migrating.keySet().forEach(slot -> assertThat(mine.contains(slot))
                    .as("open slot %d of %s belongs to a batch", slot, node)
                    .isTrue());
        }
        for (int slot : SlotSet.parse(SLOTS).stream().toArray()) {
            checkFound(slot);
        }
    }

    /**
     * Checks that a client that contacts the slot's owner in the map either finds the keys there or is redirected to
     * them.
     */
    void checkFound(int slot) {
        Shard owner = port.state.map().ownerOf(slot).orElseThrow();
        if (owner.state() != ShardState.ACTIVE) {
            return;
        }
        FakeSlots at = port.node(owner.primary().id());
        long here = at.keys.getOrDefault(slot, 0L);
        var askedOf = at.migrating.get(slot);
        var movedTo = at.owners.get(slot);
        if (askedOf != null
                && port.state.map().shards().stream()
                        .noneMatch(s -> s.primary().id().equals(askedOf))) {
            // The redirect points to a crashed node, so the client gets no reply rather than a wrong one.
            return;
        }
        long there = askedOf != null
                ? port.node(askedOf).keys.getOrDefault(slot, 0L)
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
        assertThat(operation().state()).as(tail()).isEqualTo(OperationState.DONE);
        SlotSet slots = SlotSet.parse(SLOTS);
        assertThat(port.state.map().shard("s2").orElseThrow().slots().containsAll(slots))
                .isTrue();
        checkClosed();
        slots.stream().forEach(slot -> assertThat(port.node(port.state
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

    String tail() {
        int from = Math.max(0, port.trace.size() - 30);
        return port.trace.subList(from, port.trace.size()).stream().collect(Collectors.joining("\n"));
    }

    List<FakePort.Pending> ordered(String what) {
        return port.pending.stream().filter(p -> p.what().contains(what)).toList();
    }

    /** Crashes all nodes of a shard and reassigns its slots to another shard. */
    void lose(String id, String heir) {
        Shard lost = port.state.map().shard(id).orElseThrow();
        lost.nodes().forEach(node -> port.die(node.id()));
        while (lost.state() != ShardState.LOST) {
            // The record is rejected if a batch was handed over just before.
            port.apply(new ShardReassigned(id, lost.epoch(), new TreeMap<>(Map.of(heir, lost.slots())), AT));
            lost = port.state.map().shard(id).orElseThrow();
        }
    }

    void change(OperationState from, OperationState to, String code) {
        port.apply(new OperationChanged(1, from, new OperationStatus(to, code, ""), AT));
    }
}
