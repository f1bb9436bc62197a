package io.slotkeeper.core.migrate;

import static io.slotkeeper.core.fixture.Samples.AT;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.BigKeyPolicy;
import io.slotkeeper.core.operation.MovePlans;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.options.MigrationOptions;
import io.slotkeeper.core.plan.Spread;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.raftlog.BatchRecord.AtomicMigrationStarted;
import io.slotkeeper.core.raftlog.BatchRecord.BatchCopyStarted;
import io.slotkeeper.core.raftlog.BatchRecord.BatchesOpened;
import io.slotkeeper.core.raftlog.OperationRecord.OperationChanged;
import io.slotkeeper.core.raftlog.OperationRecord.OperationStarted;
import io.slotkeeper.core.raftlog.OperationRecord.OperationThrottled;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests slot migration in batches, including pauses, throttling and big keys. */
class MigratorTest extends MigrationFixture {
    @Test
    void migratesAllSlotsInBatches() {
        run(1, 0);
        checkMoved();
        assertThat(operation().journal().progress().keys()).isEqualTo(10 * FakePort.KEYS_PER_SLOT);
        assertThat(operation().journal().nextBatch()).isEqualTo(4);
    }

    @Test
    void aStoredAtomicBatchIsRolledBackAndCopied() {
        port.apply(new BatchesOpened(1, 1, List.of(new SlotMove(SlotSet.parse("0-3"), "s1", "s2"))));
        port.apply(new AtomicMigrationStarted(1, 1));

        run(1, 0);

        checkMoved();
    }

    /**
     * Regression test, found by {@code aNewLeaderResumesAtAnyStep}: a delayed purge deleted the keys of the second
     * copy.
     */
    @Test
    void aRestartedCopyWaitsForPendingCommands() {
        Random random = new Random(2);
        runWhile(random, () -> pendingMatching("PurgeSlots").isEmpty());
        FakePort.Pending purge = pendingMatching("PurgeSlots").get(0);
        SlotBatch copying = operation().journal().batches().stream()
                .filter(w -> purge.description().contains("slots=" + w.move().slots() + ","))
                .findFirst()
                .orElseThrow();
        String copy = "CopySlots[slots=" + copying.move().slots() + ",";
        port.apply(new BatchCopyStarted(1, copying.number()));

        migrator.reconcile();
        assertThat(pendingMatching(copy)).isEmpty();

        port.pending.remove(purge);
        purge.action().execute().run();
        migrator.reconcile();
        assertThat(pendingMatching(copy)).hasSize(1);
    }

    /** Otherwise writes would be paused for the same copy repeatedly, and the operator would not see why. */
    @Test
    void aProblemDuringAPauseIsReportedAndNotRetried() {
        Random random = new Random(3);
        runWhile(random, () -> !port.hasBatch(SlotBatch.State.COPYING));
        port.refusal = Optional.of(MoveProblem.KEYS_CHANGE_TOO_FAST.message("keys change too fast"));
        change(OperationState.RUNNING, OperationState.PAUSED, "PAUSE_REQUESTED");
        for (int i = 0; i < 300; i++) {
            migrator.reconcile();
            port.step(random, 0);
        }
        assertThat(operation().state()).isEqualTo(OperationState.PAUSED);
        assertThat(operation().status().code()).isEqualTo("KEYS_CHANGE_TOO_FAST");
    }

    @Test
    void aThrottledOperationPausesAtOnce() {
        port.apply(new OperationThrottled(1, 1, AT));
        Random random = new Random(3);
        runWhile(random, () -> !port.hasBatch(SlotBatch.State.COPYING));
        change(OperationState.RUNNING, OperationState.PAUSED, "PAUSE_REQUESTED");
        long startNanos = port.nanos;
        runWhile(random, () -> !operation().journal().batches().isEmpty());
        assertThat(port.nanos - startNanos).isLessThan(2_000_000_000L);
        assertThat(operation().journal().pendingSlotCount()).isEqualTo(10);
    }

    @Test
    void throttledBatchesShareOneWakeUp() {
        port.apply(new OperationThrottled(1, 10, AT));
        MigrationLimiter limiter = new MigrationLimiter(port, OPTIONS);
        limiter.applySettings(operation());
        for (int i = 0; i < 5; i++) {
            assertThat(limiter.tryAcquire(0)).isEmpty();
        }
        assertThat(port.wakeUps).isEqualTo(1);
        port.nanos += 1_000_000_000;
        assertThat(limiter.tryAcquire(0)).isPresent();
        assertThat(limiter.tryAcquire(0)).isEmpty();
        assertThat(port.wakeUps).isEqualTo(2);
    }

    @Test
    void aProblemPausesTheOperationUntilItIsResumed() {
        port.refusal = Optional.of(MoveProblem.TARGET_OUT_OF_MEMORY.message("target 10.0.0.4:6379 is full"));
        Random random = new Random(3);
        for (int i = 0; i < 300; i++) {
            migrator.reconcile();
            port.step(random, 0);
        }
        assertThat(operation().state()).isEqualTo(OperationState.PAUSED);
        assertThat(operation().status().code()).isEqualTo("TARGET_OUT_OF_MEMORY");
        assertThat(operation().status().text()).contains("10.0.0.4:6379 is full (while migrating from ", "maxmemory");
        assertThat(operation().journal().batches())
                .as("batches whose copied keys would become stale")
                .isEmpty();
        checkClosed();

        port.refusal = Optional.empty();
        port.apply(new OperationChanged(
                1, OperationState.PAUSED, new OperationStatus(OperationState.RUNNING, "RESUME_REQUESTED", ""), AT));
        run(4, 0);
        checkMoved();
    }

    @Test
    void aPauseCompletesTheOpenBatches() {
        Random random = new Random(5);
        runWhile(random, () -> !port.hasBatch(SlotBatch.State.OPEN));
        port.apply(new OperationChanged(
                1, OperationState.RUNNING, new OperationStatus(OperationState.PAUSED, "PAUSE_REQUESTED", ""), AT));
        for (int i = 0; i < 300; i++) {
            migrator.reconcile();
            port.step(random, 0);
        }
        assertThat(operation().state()).isEqualTo(OperationState.PAUSED);
        assertThat(operation().journal().batches()).isEmpty();
        assertThat(operation().journal().pendingSlotCount()).isPositive();
        checkClosed();
    }

    /**
     * An agent that has just started refuses scans for a while. Only a scan that uses up its whole timeout indicates
     * that the batch is too large.
     */
    @Test
    void aScanThatFailsImmediatelyDoesNotShrinkTheBatch() {
        Random random = new Random(11);
        for (int i = 0; i < 5; i++) {
            migrator.reconcile();
            FakePort.Pending scan = port.pending.stream()
                    .filter(p -> p.description().contains("ScanSlots"))
                    .findFirst()
                    .orElseThrow();
            port.pending.remove(scan);
            scan.lose().run();
            port.nanos += 300_000_000;
        }
        runWhile(random, () -> !port.hasBatch(SlotBatch.State.OPEN));
        assertThat(operation().journal().batches().get(0).move().slots()).isEqualTo(SlotSet.parse("0-3"));
    }

    @Test
    void slotsWithBigKeysComeLastAndAlone() {
        port.bigSlots = SlotSet.parse("1,6");
        run(6, 0);
        checkMoved();
        List<String> opened = port.trace.stream()
                .filter(line -> line.startsWith("BatchesOpened") && !line.contains("rejected"))
                .distinct()
                .toList();
        assertThat(opened.get(opened.size() - 1)).contains("slots=6,");
        assertThat(opened.get(opened.size() - 2)).contains("slots=1,");
        assertThat(port.warnings).hasSize(2).allMatch(text -> text.startsWith("BIG_KEY Migrating slot "));
    }

    @Test
    void slotsWithBigKeysCanBeSkipped() {
        port.bigSlots = SlotSet.parse("1,6");
        port.apply(new OperationChanged(
                1, OperationState.RUNNING, new OperationStatus(OperationState.ABORTING, "TEST", ""), AT));
        run(7, 0);
        OperationPlan plan = new OperationPlan(OperationKind.MOVE, "s2", "move.", List.of(Samples.move(SLOTS)));
        port.apply(new OperationStarted(2, plan, new MoveSettings(0, 1024, BigKeyPolicy.SKIP), AT));
        Random random = new Random(8);
        for (int i = 0; i < 1000; i++) {
            migrator.reconcile();
            port.step(random, 0);
        }
        Operation second = port.state.operations().find(2).orElseThrow();
        assertThat(second.state()).isEqualTo(OperationState.DONE);
        assertThat(second.journal().progress().slotsSkipped()).isEqualTo(2);
        assertThat(port.state.map().shard("s1").orElseThrow().slots().containsAll(port.bigSlots))
                .isTrue();
        checkClosed();
    }

    @Test
    void aQueuedOperationIsReplannedWhenItStarts() {
        OperationPlan removal = MovePlans.spread(port.state.map(), OperationKind.REMOVE_SHARD, "s2", Spread.EVEN);
        OperationPlan late = MovePlans.move(port.state.map(), SlotSet.parse("100-109"), "s2");
        port.apply(new OperationStarted(2, removal, MoveSettings.DEFAULTS, AT));
        port.apply(new OperationStarted(3, late, MoveSettings.DEFAULTS, AT));
        migrator = new Migrator(port, new MigrationOptions(1024, 2, 4, 16, 20));
        Random random = new Random(9);
        for (int i = 0;
                i < 5000 && port.state.operations().find(3).orElseThrow().isLive();
                i++) {
            migrator.reconcile();
            port.step(random, 0);
        }
        assertThat(port.state.operations().find(2).orElseThrow().state())
                .as("the ten slots that arrived while the removal was queued are migrated too: %s", traceTail())
                .isEqualTo(OperationState.DONE);
        assertThat(port.state.map().shards()).extracting(Shard::id).containsExactly("s1");
        assertThat(port.state.map().shard("s1").orElseThrow().slots()).isEqualTo(SlotSet.all());
        Operation third = port.state.operations().find(3).orElseThrow();
        assertThat(third.state()).isEqualTo(OperationState.ABORTED);
        assertThat(third.status().code()).isEqualTo("PLAN_OUTDATED");
        assertThat(third.status().text()).contains("there is no shard 's2'");
    }

    @Test
    void aShardThatKeepsSlotsIsNotReportedAsRemoved() {
        port.bigSlots = SlotSet.parse("16000");
        OperationPlan removal = MovePlans.spread(port.state.map(), OperationKind.REMOVE_SHARD, "s2", Spread.EVEN);
        port.apply(new OperationStarted(2, removal, new MoveSettings(0, 1024, BigKeyPolicy.SKIP), AT));
        migrator = new Migrator(port, new MigrationOptions(1024, 2, 4, 16, 20));
        Random random = new Random(10);
        for (int i = 0;
                i < 5000 && port.state.operations().find(2).orElseThrow().isLive();
                i++) {
            migrator.reconcile();
            port.step(random, 0);
        }
        Operation second = port.state.operations().find(2).orElseThrow();
        assertThat(second.state()).isEqualTo(OperationState.ABORTED);
        assertThat(second.status().text()).contains("shard s2 was not removed", "1 slot with big keys");
        assertThat(port.state.map().shard("s2").orElseThrow().slots()).isEqualTo(port.bigSlots);
    }
}
