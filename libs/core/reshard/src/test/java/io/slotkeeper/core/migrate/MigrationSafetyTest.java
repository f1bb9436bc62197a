package io.slotkeeper.core.migrate;

import static io.slotkeeper.core.fixture.Samples.AT;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.options.MigrationOptions;
import io.slotkeeper.core.raftlog.OperationRecord.OperationChanged;
import io.slotkeeper.core.raftlog.OperationRecord.OperationStarted;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that slots do not move while their keys would be less safe on the target. Each test migrates ten slots from s1
 * to s2.
 */
class MigrationSafetyTest {
    private final FakePort port = new FakePort(Samples.after(
            Samples.formed(),
            new OperationStarted(
                    1,
                    new OperationPlan(OperationKind.MOVE, "s2", "move.", List.of(Samples.move("0-9"))),
                    MoveSettings.DEFAULTS,
                    AT)));

    private final Migrator migrator = new Migrator(port, new MigrationOptions(4, 2, 4, 16, 20));
    private final Random random = new Random(1);

    private void runSteps(int steps) {
        for (int i = 0; i < steps; i++) {
            migrator.reconcile();
            port.step(random, 0);
        }
    }

    private Operation operation() {
        return port.state.operations().find(1).orElseThrow();
    }

    /**
     * Without this wait, the target could crash during its replica's full sync. The replica would be promoted without
     * the keys, which the source has already deleted.
     */
    @Test
    void slotsWaitForAReplicaOfTheirTarget() {
        port.replicaKeepsUp = false;
        runSteps(400);
        assertThat(operation().journal().progress().slotsDone()).isZero();
        assertThat(port.hasBatch(SlotBatch.State.COPYING)).isTrue();
        assertThat(port.trace).as("writes were never paused").noneMatch(line -> line.contains("FINISH"));
        // The control loop reconciles immediately after a reply. In this test, that takes a separate step.
        for (int i = 0; i < 10 && migrator.waitReason().isEmpty(); i++) {
            runSteps(1);
        }
        assertThat(migrator.isInCutover("s1")).as("writes are not paused").isFalse();
        assertThat(migrator.waitReason().orElse("")).contains("no replica of shard s2 is keeping up");

        port.replicaKeepsUp = true;
        runSteps(400);
        assertThat(operation().state()).isEqualTo(OperationState.DONE);
    }

    /** Another node of the shard may have more data than the primary has loaded from its disk. */
    @ParameterizedTest
    @ValueSource(strings = {"s1", "s2"})
    void slotsWaitWhileAPrimarysDataIsUnverified(String shard) {
        port.unverified.add(shard);
        runSteps(400);
        assertThat(port.trace).noneMatch(line -> line.contains("CopySlots") || line.contains("SetSlots"));
        assertThat(migrator.waitReason().orElse("")).contains("shard " + shard + " has just started");

        port.unverified.clear();
        runSteps(400);
        assertThat(operation().state()).isEqualTo(OperationState.DONE);
    }

    @Test
    void theWaitForAReplicaThatStaysDownTimesOut() {
        port.replicaKeepsUp = false;
        Shard target = port.state.map().shard("s2").orElseThrow();
        target.replicas().forEach(replica -> port.down.add(replica.id()));
        long startNanos = port.nanos;
        while (operation().journal().progress().slotsDone() == 0 && port.nanos - startNanos < 60_000_000_000L) {
            runSteps(1);
        }
        assertThat((port.nanos - startNanos) / 1_000_000_000).isBetween(10L, 30L);

        assertThat(operation().journal().progress().slotsDone())
                .as("slots migrated in the first batch")
                .isLessThan(10);
        startNanos = port.nanos;
        while (operation().state() != OperationState.DONE && port.nanos - startNanos < 60_000_000_000L) {
            runSteps(1);
        }
        assertThat((port.nanos - startNanos) / 1_000_000_000)
                .as("seconds for the remaining batches")
                .isLessThan(10);
    }

    @Test
    void noKeysAreSentToATargetWithoutEnoughMemory() {
        port.memoryLeft = Optional.of(50L);
        runSteps(300);
        assertThat(operation().state()).isEqualTo(OperationState.PAUSED);
        assertThat(operation().status().code()).isEqualTo("TARGET_OUT_OF_MEMORY");
        assertThat(operation().status().text()).contains("shard s2 has only 50 bytes free", "maxmemory");
        assertThat(port.trace).noneMatch(line -> line.contains("CopySlots"));
        assertThat(operation().journal().batches()).isEmpty();

        port.memoryLeft = Optional.of(1000L);
        port.apply(new OperationChanged(
                1, OperationState.PAUSED, new OperationStatus(OperationState.RUNNING, "RESUME_REQUESTED", ""), AT));
        runSteps(400);
        assertThat(operation().state()).isEqualTo(OperationState.DONE);
    }
}
