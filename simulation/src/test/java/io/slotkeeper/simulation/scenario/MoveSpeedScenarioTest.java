package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.plan.Placement;
import io.slotkeeper.core.protocol.CopyStep;
import io.slotkeeper.core.protocol.MoveLimits;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What agents are told of an operation's speed. */
class MoveSpeedScenarioTest {

    @Test
    void aMoveGivesWayToClientsUnlessItIsToGoAtFullSpeed() {
        assertThat(limitsAt(0).toleratedWaitNanos()).isEqualTo(5_000_000);
        assertThat(limitsAt(MoveSettings.FULL_SPEED).toleratedWaitNanos()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void fullSpeedIsNoThrottle() {
        assertThat(limitsAt(1000).maxKeys()).isPositive();
        assertThat(limitsAt(MoveSettings.FULL_SPEED).maxKeys()).isZero();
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
        AskedOperations.awaitEnd(cluster, AskedOperations.accepted(cluster, move));
        return cluster.sent(SlotOrder.CopySlots.class).stream()
                .map(sent -> (SlotOrder.CopySlots) sent.command().order())
                .filter(order -> order.step() == CopyStep.BEGIN)
                .findFirst()
                .orElseThrow()
                .limits();
    }
}
