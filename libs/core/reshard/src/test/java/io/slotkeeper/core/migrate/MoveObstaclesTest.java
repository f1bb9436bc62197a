package io.slotkeeper.core.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.operation.BigKeyPolicy;
import io.slotkeeper.core.operation.MoveObstacle;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.operation.Shortfall;
import io.slotkeeper.core.protocol.MigrationTraits;
import io.slotkeeper.core.raftlog.OperationRecord.OperationStarted;
import io.slotkeeper.core.request.OperationCodec;
import io.slotkeeper.core.request.OperationResult;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that known obstacles pause a migration before it causes harm, and that a dry run reports them. */
class MoveObstaclesTest extends MigrationFixture {
    private static final int SOURCE = 1;
    private static final int TARGET = 4;

    @ParameterizedTest
    @ValueSource(strings = {"copy", "key by key"})
    void aMovePausesUntilTheTargetHasTheSearchIndexes(String method) {
        port.startedManually = method.equals("key by key");
        indexes(SOURCE, "books", "films", "users");
        indexes(TARGET, "films");
        run(1, 0);
        assertThat(operation().status().code()).isEqualTo("INDEXES_MISSING");
        assertThat(operation().status().text()).contains("shard s2 lacks search indexes of shard s1: books, users ");
        assertThat(port.trace).noneMatch(line -> line.matches(".*(MoveKeys|CopySlots).*"));

        indexes(TARGET, "books", "films", "users");
        change(OperationState.PAUSED, OperationState.RUNNING, "RESUME_REQUESTED");
        run(2, 0);
        checkMoved();
        assertThat(operation().status()).isEqualTo(OperationStatus.COMPLETE);
    }

    @Test
    void aMoveThatLacksIndexesCanBeAborted() {
        indexes(SOURCE, "books");
        indexes(TARGET);
        run(1, 0);
        change(OperationState.PAUSED, OperationState.ABORTING, "ABORT_REQUESTED");
        run(2, 0);
        assertThat(operation().state()).isEqualTo(OperationState.ABORTED);
        checkClosed();
    }

    @ParameterizedTest
    @CsvSource({"1, DUMP, SOURCE_REFUSES", "4, CLUSTER ADDSLOTS, TARGET_REFUSES"})
    void noCopyStartsIfARequiredCommandIsUnavailable(int node, String command, String code) {
        port.traits.put(
                Samples.id(node), new MigrationTraits(Set.of(), false, false, Set.of(command), Optional.empty()));
        assertThat(dryRun()).singleElement().extracting(MoveObstacle::code).isEqualTo(code);
        run(1, 0);
        assertThat(operation().status().code()).isEqualTo(code);
        assertThat(operation().status().text()).contains(command);
        assertThat(port.trace).noneMatch(line -> line.contains("CopySlots"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ERR unknown command 'MIGRATE'", "NOPERM this user has no permissions to run 'migrate'"})
    void aRefusedCommandPausesInsteadOfBeingRetriedForever(String error) {
        port.startedManually = true;
        port.refusal = Optional.of("the node refused: " + error);
        run(1, 0);
        assertThat(operation().state()).isEqualTo(OperationState.PAUSED);
        assertThat(operation().status().text()).contains(error);
    }

    @Test
    void aDryRunNamesIndexesAndOtherDatabases() {
        assertThat(dryRun()).isEmpty();
        port.traits.put(
                Samples.id(SOURCE), new MigrationTraits(Set.of("books"), false, true, Set.of(), Optional.empty()));
        indexes(TARGET);
        assertThat(dryRun()).extracting(MoveObstacle::code).containsExactly("INDEXES_MISSING", "OTHER_DATABASES");
    }

    @Test
    void skippedSlotsAreNamedInTheResult() {
        OperationPlan plan = operation().plan();
        MoveSettings defaults = MoveSettings.DEFAULTS;
        MoveSettings skip = new MoveSettings(defaults.keysPerSecond(), defaults.bigKeyBytes(), BigKeyPolicy.SKIP);
        port = new FakePort(Samples.after(Samples.formed(), new OperationStarted(1, plan, skip, Samples.AT)));
        migrator = new Migrator(port, OPTIONS);
        port.bigSlots = SlotSet.parse("3");
        run(1, 0);
        assertThat(operation().status())
                .isEqualTo(Shortfall.SLOTS_SKIPPED.status("1 slot was skipped because of big keys."));
    }

    private void indexes(int node, String... names) {
        port.traits.put(Samples.id(node), new MigrationTraits(Set.of(names), false, false, Set.of(), Optional.empty()));
    }

    /** Returns the obstacles of a dry run, encoded and decoded as a follower receives them from the leader. */
    private List<MoveObstacle> dryRun() {
        OperationPlan plan = operation().plan();
        List<OperationResult> results = new ArrayList<>();
        new PlanEstimator(port).estimate(plan, MoveSettings.DEFAULTS, results::add);
        while (!port.pending.isEmpty()) {
            port.pending.remove(0).action().execute().run();
        }
        OperationResult received = OperationCodec.decodeResult(OperationCodec.encode(results.get(0)));
        assertThat(results).containsExactly(received);
        return ((OperationResult.Planned) received).obstacles();
    }
}
