package io.slotkeeper.simulation.scenario;

import static io.slotkeeper.simulation.scenario.OperationHelpers.accepted;
import static io.slotkeeper.simulation.scenario.OperationHelpers.awaitEnd;
import static io.slotkeeper.simulation.scenario.OperationHelpers.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.OpenSlotGroup.Direction;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Slots have migrated from s1 to s2. Then s1 restarts from an RDB that still has their keys. */
class LeftoverKeysScenarioTest {
    private static final int MOVED = 7;

    private final StagedCluster cluster = StagedCluster.formed(2, 0);
    private final FakeAgent source = cluster.primaryOf("s1");
    private final FakeAgent owner = cluster.primaryOf("s2");
    private int purgesOfTheMigration;

    /** The reasons why the leftover keys could be the only copy, or the newer one. */
    enum Doubt {
        OWNER_RESTARTED_BEFORE,
        OWNER_RESTARTED_MEANWHILE,
        OWNER_RETURNS_LATER,
        OWNER_SENDS_CLIENTS_THERE,
        MARKED_BEFORE,
        NEVER_MOVED
    }

    @BeforeEach
    void migrate() {
        assertThat(awaitEnd(cluster, accepted(cluster, request(OperationKind.MOVE, "s2"))))
                .isEqualTo(OperationState.DONE);
        cluster.run(1000);
        purgesOfTheMigration = cluster.sent(SlotCommand.PurgeSlots.class).size();
    }

    @Test
    void leftoverKeysAreDeletedWithoutAMigration() {
        cluster.crash(source);
        startWithKeysOf(MOVED);
        awaitPurge();
        cluster.run(15_000);

        assertThat(purges()).singleElement().satisfies(this::assertPurgesLeftoverKeys);
        assertThat(cluster.log().state().operations().all()).hasSize(1);
    }

    @Test
    void slotsMigrateBackOnlyAfterTheLeftoverKeysAreDeleted() {
        cluster.crash(source);
        startWithKeysOf(MOVED);
        cluster.run(500);

        Operation back = accepted(cluster, request(OperationKind.MOVE, "s1"));
        awaitPurge();

        assertThat(awaitEnd(cluster, back)).isEqualTo(OperationState.DONE);
        assertThat(purges()).first().satisfies(this::assertPurgesLeftoverKeys);
    }

    @ParameterizedTest
    @EnumSource(names = {"OWNER_SENDS_CLIENTS_THERE", "MARKED_BEFORE", "NEVER_MOVED"})
    void keysThatMayBeNewerAreKept(Doubt doubt) {
        restartSource(doubt);

        assertThat(cluster.runUntil(() -> cluster.log().state().operations().hasLive(), 20_000))
                .as("the keys are migrated to their owner")
                .isTrue();
        assertThat(purges()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"OWNER_RESTARTED_BEFORE", "OWNER_RESTARTED_MEANWHILE", "OWNER_RETURNS_LATER"})
    void keysThatMayBeTheLastCopyAreKeptUntilTheOwnerHasThem(Doubt doubt) {
        source.scheduleReaction(CommandType.RESTORE_KEYS, Reaction.FAIL);
        restartSource(doubt);

        assertThat(cluster.runUntil(() -> !purges().isEmpty(), 20_000)).isTrue();
        assertThat(cluster.sent(SlotCommand.RestoreKeys.class))
                .as("the failed attempt and the one that precedes the purge")
                .hasSize(2);
        assertPurgesLeftoverKeys(purges().get(0));
        assertThat(cluster.log().state().operations().all()).hasSize(1);
    }

    private void restartSource(Doubt doubt) {
        switch (doubt) {
            case OWNER_RESTARTED_BEFORE -> cluster.restartUnnoticed(owner, false);
            case OWNER_RESTARTED_MEANWHILE, OWNER_RETURNS_LATER -> cluster.crash(owner);
            case OWNER_SENDS_CLIENTS_THERE -> setSlotState(owner, Direction.MIGRATING, source, MOVED);
            case MARKED_BEFORE -> setSlotState(source, Direction.IMPORTING, owner, MOVED);
            case NEVER_MOVED -> {}
        }
        cluster.run(1000);
        cluster.crash(source);
        if (doubt == Doubt.OWNER_RESTARTED_MEANWHILE) {
            cluster.start(owner, false);
        }
        startWithKeysOf(doubt == Doubt.NEVER_MOVED ? 16_000 : MOVED);
        if (doubt == Doubt.OWNER_RETURNS_LATER) {
            cluster.run(10_000);
            cluster.start(owner, false);
        }
    }

    private void startWithKeysOf(int slot) {
        setSlotState(source, Direction.IMPORTING, owner, slot);
        source.node().strandedKeys = 3;
        cluster.start(source, false);
    }

    /** Waits for the purge. Simulated nodes keep their IMPORTING state through a purge, so this method clears it. */
    private void awaitPurge() {
        assertThat(cluster.runUntil(() -> !purges().isEmpty(), 5000)).isTrue();
        source.node().openSlots = List.of();
    }

    private static void setSlotState(FakeAgent agent, Direction direction, FakeAgent peer, int slot) {
        agent.node().openSlots =
                List.of(new OpenSlotGroup(direction, peer.node().id(), SlotSet.of(SlotRange.of(slot))));
    }

    private List<Effect.Send> purges() {
        return cluster.sent(SlotCommand.PurgeSlots.class).stream()
                .skip(purgesOfTheMigration)
                .toList();
    }

    private void assertPurgesLeftoverKeys(Effect.Send purge) {
        assertThat(purge.agent()).isEqualTo(source.name());
        assertThat(((SlotCommand.PurgeSlots) purge.command().command()).slots().stream())
                .containsExactly(MOVED);
    }
}
