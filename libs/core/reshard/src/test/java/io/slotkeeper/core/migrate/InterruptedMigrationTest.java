package io.slotkeeper.core.migrate;

import static io.slotkeeper.core.fixture.Samples.AT;
import static io.slotkeeper.core.fixture.Samples.id;
import static io.slotkeeper.proptest.Generators.booleans;
import static io.slotkeeper.proptest.Generators.longs;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.observation.OpenSlots;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.raftlog.ManagementMode;
import io.slotkeeper.core.raftlog.ManagementModeChanged;
import io.slotkeeper.core.raftlog.OperationRecord.OperationChanged;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that no key is lost and no slot stays open when a migration is aborted, loses a shard, or overlaps with a
 * manual migration.
 */
@Tag("full")
class InterruptedMigrationTest extends MigrationFixture {
    @Test
    void anAbortLeavesNoSlotOpen() {
        checkProperty(200, input -> {
            long seed = input.draw("seed", longs());
            boolean startedManually = input.draw("startedManually", booleans());
            port.startedManually = startedManually;
            Random random = new Random(seed);
            int abortAt = random.nextInt(60);
            for (int i = 0; i < 5000 && operation().isLive(); i++) {
                if (i == abortAt) {
                    port.apply(new OperationChanged(
                            1,
                            OperationState.RUNNING,
                            new OperationStatus(OperationState.ABORTING, "ABORT_REQUESTED", ""),
                            AT));
                }
                migrator.reconcile();
                port.step(random, 0.1);
                checkInvariants();
            }
            assertThat(operation().isLive()).as(traceTail()).isFalse();
            checkClosed();
        });
    }

    /** The target's own keys, and keys that were moved there manually, cannot be distinguished from copied keys. */
    @Test
    void anAbortCompletesAlthoughTheTargetAlreadyHadKeys() {
        checkProperty(100, input -> {
            long seed = input.draw("seed", longs());
            port.node(4).keys.put(3, 1L);
            Random random = new Random(seed);
            int abortAt = random.nextInt(30);
            for (int i = 0; i < 3000 && operation().isLive(); i++) {
                if (i == abortAt) {
                    change(OperationState.RUNNING, OperationState.ABORTING, "ABORT_REQUESTED");
                }
                migrator.reconcile();
                port.step(random, 0);
            }
            assertThat(operation().isLive()).as(traceTail()).isFalse();
            checkClosed();
        });
    }

    @Test
    void aLostShardLeavesNoBatchOpen() {
        checkProperty(200, input -> {
            long seed = input.draw("seed", longs());
            boolean startedManually = input.draw("startedManually", booleans());
            boolean source = input.draw("source", booleans());
            port.startedManually = startedManually;
            Random random = new Random(seed);
            int loseAt = random.nextInt(60);
            for (int i = 0; i < 5000 && operation().isLive(); i++) {
                if (i == loseAt) {
                    loseShard(source ? "s1" : "s2", source ? "s2" : "s1");
                }
                migrator.reconcile();
                port.step(random, 0.1);
            }
            assertThat(operation().isLive()).as(traceTail()).isFalse();
            assertThat(operation().journal().batches()).isEmpty();
        });
    }

    @Test
    void manuallyMovedSlotsKeepTheirKeys() {
        checkProperty(100, input -> {
            long seed = input.draw("seed", longs());
            Random random = new Random(seed);
            int slot = 3;
            int movedAt = random.nextInt(80);
            boolean moved = false;
            for (int i = 0; i < 5000 && operation().isLive(); i++) {
                if (!moved && i >= movedAt && isServedBySource(slot)) {
                    port.moveManually(slot, id(1), id(4));
                    moved = true;
                }
                if (moved && i % 50 == 0) {
                    updateMapFromNodes();
                }
                migrator.reconcile();
                port.step(random, 0.05);
                assertThat(port.keysEverywhere(SlotSet.parse(SLOTS)))
                        .as(traceTail())
                        .isEqualTo(10 * FakePort.KEYS_PER_SLOT);
            }
            checkMoved();
        });
    }

    /** Returns whether the source still serves the slot and has not paused writes for its cutover. */
    private boolean isServedBySource(int slot) {
        return port.state.map().shard("s1").orElseThrow().slots().contains(slot)
                && id(1).equals(port.node(1).owners.get(slot))
                && !port.node(1).finished.contains(slot);
    }

    /**
     * Updates the slot map from the nodes, as the leader does after they have agreed for a few seconds. Does nothing
     * while a changed slot belongs to a batch.
     */
    private void updateMapFromNodes() {
        List<Shard> shards = port.state.map().shards().stream()
                .map(shard -> shard.withSlots(port.ownedSlots(shard.primary())))
                .toList();
        SlotSet changed = shards.stream()
                .map(shard -> shard.slots()
                        .minus(port.state.map().shard(shard.id()).orElseThrow().slots()))
                .reduce(SlotSet.empty(), SlotSet::union);
        if (changed.isEmpty() || changed.intersects(OpenSlots.underMigration(port.state))) {
            return;
        }
        port.apply(new ManagementModeChanged(
                port.state.map().version(),
                ManagementMode.IN_CHARGE,
                ManagementMode.IN_CHARGE,
                shards,
                new TreeMap<>(),
                new ManagementModeChanged.Reason("FOREIGN_CHANGE", "A slot was moved manually."),
                AT));
    }
}
