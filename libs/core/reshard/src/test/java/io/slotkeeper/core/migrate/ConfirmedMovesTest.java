package io.slotkeeper.core.migrate;

import static io.slotkeeper.core.fixture.Samples.AT;
import static io.slotkeeper.core.fixture.Samples.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.raftlog.Checkpoint;
import io.slotkeeper.core.raftlog.CheckpointTaken;
import io.slotkeeper.core.raftlog.InSyncSetEnded;
import io.slotkeeper.core.raftlog.OperationRecord.OperationStarted;
import io.slotkeeper.core.raftlog.ReplicationRecord.StandbyChanged;
import io.slotkeeper.core.raftlog.Safeguards;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Migrates four slots in one batch from s2 (primary 4, replica 5) to s1 (primary 1, replicas 2 and 3). */
class ConfirmedMovesTest extends MigrationFixture {
    private static final SlotMove MOVE = new SlotMove(SlotSet.parse("9000-9003"), "s2", "s1");

    private final Random random = new Random(1);

    @BeforeEach
    void startMove() {
        OperationPlan plan = new OperationPlan(OperationKind.MOVE, "s1", "move.", List.of(MOVE));
        port = new FakePort(Samples.after(Samples.formed(), new OperationStarted(1, plan, MoveSettings.DEFAULTS, AT)));
        migrator = new Migrator(port, OPTIONS);
        port.confirmed = true;
        inSync("s1", 2, 3);
        inSync("s2", 5);
    }

    @Test
    void theCopyEndsWithTheTargetsAcks() {
        runUntilDone();

        assertThat(finishes()).singleElement().asString().contains("replicas=2");
    }

    @Test
    void writesDoNotPauseWhileAMemberIsBehind() {
        port.stalled.add(id(3));

        assertWaitsOnSource("10.0.0.3:6379 of shard s1 must first catch up");
        assertThat(finishes()).isEmpty();

        inSync("s1", 2);
        runUntilDone();
        assertThat(finishes()).singleElement().asString().contains("replicas=1");
    }

    @Test
    void theMoveWaitsIndefinitelyForAReplicaInSync() {
        inSync("s1");
        port.replicaKeepsUp = false;
        port.down.addAll(List.of(id(2), id(3)));

        assertWaitsOnSource("no replica of shard s1 is in sync");
        assertThat(port.node(1).importing).isEmpty();

        port.down.clear();
        inSync("s1", 2);
        runUntilDone();
    }

    @Test
    void aRestartedSourceKeepsItsSlots() {
        port.restarts.put(id(4), 1);

        assertWaitsOnSource("10.0.0.4:6379 of shard s2 was promoted or has restarted");
    }

    @Test
    void theCopyRestartsIfTheSetGrowsDuringThePause() {
        inSync("s1", 2);
        runUntil(() -> !finishes().isEmpty());
        inSync("s1", 2, 3);

        runUntilDone();

        assertThat(finishes()).hasSize(2).last().asString().contains("replicas=2");
    }

    @Test
    void theCopyRestartsIfTheTargetRestartsDuringThePause() {
        runUntil(() -> !finishes().isEmpty());
        port.restarts.put(id(1), 1);
        inSync("s1", 2, 3);

        runUntilDone();

        assertThat(finishes()).hasSize(2);
    }

    @Test
    void theCopyRestartsIfTheSourceBecomesProtectedDuringThePause() {
        port.confirmed = false;
        endInSyncSet("s2");
        runUntil(() -> !finishes().isEmpty());
        inSync("s2", 5);

        runUntilDone();

        assertThat(finishes()).hasSize(2).last().asString().contains("replicas=2");
    }

    @Test
    void aTargetWithOnlyStandbysAbortsTheOperation() {
        port.apply(new StandbyChanged(id(2), true, AT));
        port.apply(new StandbyChanged(id(3), true, AT));

        runUntil(() -> !operation().isLive());

        assertThat(operation().state()).isEqualTo(OperationState.ABORTED);
        assertThat(operation().status().text()).contains("shard s1 has no replica that could be promoted");
        assertThat(shard("s2").slots().containsAll(MOVE.slots())).isTrue();
    }

    @Test
    void aStandbyDoesNotStandInForAPromotableReplicaInOtherModes() {
        port.confirmed = false;
        endInSyncSet("s1");
        endInSyncSet("s2");
        port.apply(new StandbyChanged(id(3), true, AT));
        port.stalled.add(id(2));

        assertWaitsOnSource("10.0.0.2:6379 of shard s1 must first catch up");

        port.stalled.clear();
        runUntilDone();
    }

    @Test
    void theBatchStaysOpenUntilTheSourcesReplicasHaveDeletedTheLeftoverKeys() {
        port.stalled.add(id(5));

        runSteps();
        assertThat(port.hasBatch(SlotBatch.State.SWITCHED)).isTrue();

        port.stalled.clear();
        runUntilDone();
    }

    @Test
    void theSourceKeepsItsKeysUntilRestoredKeysAreOnAReplica() {
        runUntil(() -> port.ownedSlots(shard("s1").primary()).containsAll(MOVE.slots()));
        inSync("s1");
        port.node(1).owners.put(9000, id(4));
        port.node(1).keys.remove(9000);
        runUntil(() -> !port.warnings.isEmpty());
        port.node(1).owners.put(9000, id(1));

        runSteps();
        assertThat(port.node(1).keys).containsEntry(9000, FakePort.KEYS_PER_SLOT);
        assertThat(port.node(4).copies).containsKey(9000);

        inSync("s1", 2);
        runUntilDone();
    }

    @Test
    void anAbortWaitsUntilTheTargetsReplicasHaveDeletedTheCopies() {
        port.stalled.add(id(2));
        runSteps();
        change(OperationState.RUNNING, OperationState.ABORTING, "ABORT_REQUESTED");

        runSteps();
        assertThat(port.hasBatch(SlotBatch.State.DISCARDING)).isTrue();

        port.stalled.clear();
        runUntil(() -> operation().state() == OperationState.ABORTED);
        checkClosed();
    }

    @Test
    void onlyManuallyOpenedSlotsMoveKeyByKey() {
        port.node(4).migrating.put(9001, id(1));

        runUntilDone();

        assertThat(port.trace)
                .filteredOn(line -> line.contains("MoveKeys"))
                .isNotEmpty()
                .allMatch(line -> line.contains("slots=9001,"));
        assertThat(port.warnings).singleElement().asString().startsWith("CONFIRMED_WRITES_AT_RISK Slots 9001 ");
    }

    @Test
    void strayKeysOnTheTargetPauseTheOperation() {
        port.node(1).keys.put(9001, 1L);

        runUntil(() -> operation().state() == OperationState.PAUSED);

        assertThat(operation().status().text()).contains("shard s1 holds stray keys");
        assertThat(port.trace).noneMatch(line -> line.contains("MoveKeys"));
    }

    private void inSync(String shard, int... members) {
        Checkpoint checkpoint = new Checkpoint(
                port.runId(shard(shard).primary()),
                "stream",
                0,
                1,
                Arrays.stream(members).mapToObj(Samples::id).toList(),
                List.of(),
                0,
                Safeguards.NONE);
        port.apply(new CheckpointTaken(shard, shard(shard).epoch(), checkpoint, AT));
    }

    private void endInSyncSet(String shard) {
        port.apply(new InSyncSetEnded(shard, "IN_SYNC_SET_ENDED", "Because.", AT));
    }

    private Shard shard(String id) {
        return port.state.map().shard(id).orElseThrow();
    }

    private List<String> finishes() {
        return port.trace.stream().filter(line -> line.contains("step=FINISH")).toList();
    }

    private void assertWaitsOnSource(String reason) {
        runSteps();
        runUntil(() -> migrator.waitReason().orElse("").contains(reason));
        assertThat(shard("s2").slots().containsAll(MOVE.slots())).isTrue();
    }

    private void runUntilDone() {
        runUntil(() -> operation().state() == OperationState.DONE);
        assertThat(MOVE.slots().stream().mapToObj(port.node(1).keys::get)).containsOnly(FakePort.KEYS_PER_SLOT);
        checkClosed();
    }

    private void runUntil(BooleanSupplier condition) {
        for (int i = 0; i < 1000 && !condition.getAsBoolean(); i++) {
            step();
        }
        assertThat(condition.getAsBoolean()).as(this::traceTail).isTrue();
    }

    /** Runs far longer than a migration takes, and than the default mode waits for a replica. */
    private void runSteps() {
        for (int i = 0; i < 500; i++) {
            step();
        }
    }

    private void step() {
        migrator.reconcile();
        port.step(random, 0);
    }
}
