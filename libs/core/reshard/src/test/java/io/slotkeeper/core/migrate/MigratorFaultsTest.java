package io.slotkeeper.core.migrate;

import static io.slotkeeper.core.fixture.Samples.AT;
import static io.slotkeeper.core.fixture.Samples.id;
import static io.slotkeeper.proptest.Generators.booleans;
import static io.slotkeeper.proptest.Generators.longs;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.observation.OpenSlots;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.raftlog.Election;
import io.slotkeeper.core.raftlog.ElectionAborted;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.PrimaryActivated;
import io.slotkeeper.core.raftlog.PrimaryElected;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that no key is lost when primaries, leaders or commands fail during a slot migration. */
@Tag("full")
class MigratorFaultsTest extends MigrationFixture {
    /** A node drops its IMPORTING states when it forgets the source. */
    @Test
    void aTargetThatDroppedItsImportingStatesGetsThemAgain() {
        port.startedManually = true;
        Random random = new Random(1);
        runWhile(
                random,
                () -> port.pending.stream()
                        .noneMatch(command -> command.description().contains("MoveKeys")));
        port.node(4).importing.clear();

        run(2, 0);

        checkMoved();
    }

    /** An election that was aborted in the meantime has resumed writes, and the copy does not contain those writes. */
    @Test
    void theCopyRestartsAfterAnAbortedElection() {
        Random random = new Random(2);
        runWhile(random, () -> pendingMatching("step=FINISH").isEmpty());
        FakePort.Pending finish = pendingMatching("step=FINISH").get(0);
        assertThat(migrator.isInCutover("s1")).isTrue();
        Shard source = port.state.map().shard("s1").orElseThrow();
        long epoch = port.state.nextElectionEpoch(source);
        port.apply(new PrimaryElected(
                new Election(
                        "s1",
                        epoch,
                        ElectionKind.SWITCHOVER,
                        source.replicas().get(0).id(),
                        source.primary().id(),
                        "SWITCHOVER_REQUESTED",
                        0,
                        AT),
                source.epoch(),
                "Because."));
        port.apply(new ElectionAborted("s1", epoch, "HISTORY_CHANGED", "Because.", AT));

        port.pending.clear();
        finish.action().execute().run();
        migrator.reconcile();
        assertThat(pendingMatching("BatchHandedOver")).isEmpty();
        assertThat(pendingMatching("BatchCopyStarted")).isNotEmpty();
    }

    /** Otherwise the source's writes to all other slots would stay paused for as long as the target is down. */
    @Test
    void theSourceReleasesItsSlotsWhileTheTargetIsDown() {
        Random random = new Random(7);
        runWhile(random, () -> !port.hasBatch(SlotBatch.State.SWITCHED));
        SlotSet given = operation().journal().batches().stream()
                .filter(w -> w.state() == SlotBatch.State.SWITCHED)
                .findFirst()
                .orElseThrow()
                .move()
                .slots();
        port.pending.removeIf(p -> p.description().contains("CutOverSlots"));
        port.down.add(id(4));
        for (int i = 0; i < 200; i++) {
            migrator.reconcile();
            port.step(random, 0);
        }
        assertThat(given.stream().mapToObj(port.node(1).owners::get)).containsOnly(id(4));
        assertThat(migrator.isInCutover("s1")).isFalse();

        port.down.clear();
        for (int i = 0; i < 5000 && operation().isLive(); i++) {
            migrator.reconcile();
            port.step(random, 0);
        }
        checkMoved();
    }

    /**
     * The source has restarted together with its agent. The agent has no record of the copy and cannot cut the slots
     * over.
     */
    @Test
    void aRestartedSourceIsPausedAgainBeforeTheTargetServes() {
        Random random = new Random(7);
        while (pendingMatching("CutOverSlots").isEmpty()) {
            migrator.reconcile();
            port.step(random, 0);
            migrator.reconcile();
        }
        int slot = port.node(1).finished.first();
        port.node(1).finished = SlotSet.empty();
        FakePort.Pending change = pendingMatching("CutOverSlots").get(0);
        port.pending.remove(change);
        change.lose().run();

        boolean waited = false;
        for (int i = 0; i < 500 && !id(4).equals(port.node(4).owners.get(slot)); i++) {
            waited = port.node(1).finished.contains(slot);
            migrator.reconcile();
            port.step(random, 0);
        }
        assertThat(port.node(4).owners.get(slot)).isEqualTo(id(4));
        assertThat(waited).as(traceTail()).isTrue();
    }

    @Test
    void lostCommandsAndRepliesOnlyDelayTheMigration() {
        checkProperty(100, input -> {
            long seed = input.draw("seed", longs());
            boolean startedManually = input.draw("startedManually", booleans());
            port.startedManually = startedManually;
            run(seed, 0.3);
            checkMoved();
        });
    }

    @Test
    void aNewLeaderResumesAtAnyStep() {
        checkProperty(100, input -> {
            long seed = input.draw("seed", longs());
            boolean startedManually = input.draw("startedManually", booleans());
            port.startedManually = startedManually;
            Random random = new Random(seed);
            for (int i = 0; i < 5000 && operation().isLive(); i++) {
                migrator.reconcile();
                port.step(random, 0.1);
                if (random.nextInt(15) == 0) {
                    port.loseLeader(random);
                    migrator = new Migrator(port, OPTIONS);
                }
                checkInvariants();
            }
            checkMoved();
        });
    }

    @Test
    void failoversOfBothShardsAreSurvived() {
        checkProperty(100, input -> {
            long seed = input.draw("seed", longs());
            boolean startedManually = input.draw("startedManually", booleans());
            port.startedManually = startedManually;
            Random random = new Random(seed);
            int left = 3;
            for (int i = 0; i < 5000 && operation().isLive(); i++) {
                migrator.reconcile();
                port.step(random, 0.1);
                checkInvariants();
                if (left > 0 && random.nextInt(12) == 0) {
                    left--;
                    failOver(random.nextBoolean() ? "s1" : "s2", random);
                }
            }
            checkMoved();
        });
    }

    /** Neither a lost reply nor a leader change may let the source accept a write that the target will not receive. */
    @Test
    void noWriteIsLostByACopy() {
        checkProperty(100, input -> {
            long seed = input.draw("seed", longs());
            Random random = new Random(seed);
            long written = 0;
            for (int i = 0; i < 5000 && operation().isLive(); i++) {
                written += port.write(random.nextInt(10)) ? 1 : 0;
                migrator.reconcile();
                port.step(random, 0.2);
                if (random.nextInt(15) == 0) {
                    port.loseLeader(random);
                    migrator = new Migrator(port, OPTIONS);
                }
            }
            checkMoved();
            var target = port.node(4);
            assertThat(target.writes.values().stream().mapToLong(w -> w).sum())
                    .as(traceTail())
                    .isEqualTo(written);
        });
    }

    /** Commits an election, runs a few migration steps, and then promotes the replica. */
    private void failOver(String shardId, Random random) {
        Shard before = port.state.map().shard(shardId).orElseThrow();
        var successor = before.replicas().get(0);
        long epoch = port.state.nextElectionEpoch(before);
        port.crash(before.primary().id());
        while (port.state.election(shardId).isEmpty()) {
            migrator.reconcile();
            port.step(random, 0);
            port.apply(new PrimaryElected(
                    new Election(
                            shardId,
                            epoch,
                            ElectionKind.FAILOVER,
                            successor.id(),
                            before.primary().id(),
                            "PRIMARY_CRASHED",
                            0,
                            AT),
                    before.epoch(),
                    "Because."));
        }
        // The commands that were sent to the crashed primary are lost.
        List<FakePort.Pending> lost = port.pending.stream()
                .filter(p -> p.description().startsWith(before.primary().agent() + " "))
                .toList();
        port.pending.removeAll(lost);
        for (int i = 0; i < 3; i++) {
            migrator.reconcile();
            port.step(random, 0);
        }
        port.failOver(shardId, successor, before.primary().id());
        port.apply(new PrimaryActivated(shardId, epoch, Map.of(), AT));
        port.down.clear();
        lost.forEach(p -> p.lose().run());
    }

    @Test
    void newPrimariesGetSlotStatesOnlyForOpenSlots() {
        var state = Samples.migrating();
        assertThat(OpenSlots.slotStatesOf(state, "s1", id(2)).stream()
                        .map(m -> m.kind() + " " + m.slots() + " " + m.node()))
                .containsExactly("NODE 0-63 " + id(4), "MIGRATING 64-127 " + id(4));
        assertThat(OpenSlots.slotStatesOf(state, "s2", id(5)).stream()
                        .map(m -> m.kind() + " " + m.slots() + " " + m.node()))
                .containsExactly("NODE 0-63 " + id(5), "IMPORTING 64-127 " + id(1));
        assertThat(OpenSlots.underMigration(state)).isEqualTo(SlotSet.parse("0-127"));
    }
}
