package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.plan.Placement;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CopyStep;
import io.slotkeeper.core.protocol.MoveLimits;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the speed limits that agents receive for a slot migration, and how soon leftover keys are deleted. */
class MoveSpeedScenarioTest {

    @Test
    void aMigrationYieldsToClientsUnlessItRunsAtFullSpeed() {
        assertThat(limitsAt(0).toleratedWaitNanos()).isEqualTo(5_000_000);
        assertThat(limitsAt(MoveSettings.FULL_SPEED).toleratedWaitNanos()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void fullSpeedHasNoKeyLimit() {
        assertThat(limitsAt(1000).maxKeys()).isPositive();
        assertThat(limitsAt(MoveSettings.FULL_SPEED).maxKeys()).isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 33, 66})
    void leftoverKeysAreDeletedWithoutWaitingForTheNextTick(long laterMillis) {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        String source = cluster.primaryOf("s1").name();
        List<String> others = List.of(
                cluster.replicasOf("s1").get(0).name(),
                cluster.replicasOf("s2").get(0).name());
        cluster.run(laterMillis);

        OperationHelpers.accepted(cluster, OperationHelpers.request(OperationKind.MOVE, "s2"));

        assertThat(cluster.runUntil(
                        () -> recipientsOf(cluster, SlotCommand.SetSlots.class).containsAll(others), 5000))
                .isTrue();
        assertThat(cluster.runUntil(
                        () -> recipientsOf(cluster, SlotCommand.PurgeSlots.class)
                                .contains(source),
                        20))
                .isTrue();
    }

    private static List<String> recipientsOf(StagedCluster cluster, Class<? extends AgentCommand> command) {
        return cluster.sent(command).stream().map(Effect.Send::agent).toList();
    }

    private static MoveLimits limitsAt(long keysPerSecond) {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        OperationRequest move = new OperationRequest.Start(
                OperationKind.MOVE,
                SlotSet.parse("0-9"),
                "s2",
                Placement.BALANCED,
                Map.of(),
                List.of(),
                MoveSettings.DEFAULTS.withKeysPerSecond(keysPerSecond),
                false);
        OperationHelpers.awaitEnd(cluster, OperationHelpers.accepted(cluster, move));
        return cluster.sent(SlotCommand.CopySlots.class).stream()
                .map(sent -> (SlotCommand.CopySlots) sent.command().command())
                .filter(command -> command.step() == CopyStep.BEGIN)
                .findFirst()
                .orElseThrow()
                .limits();
    }
}
