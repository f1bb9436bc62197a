package io.slotkeeper.core.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.MovePlans;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.plan.MemoryBalance;
import io.slotkeeper.core.plan.Placement;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.MeasuringMethod;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.request.MemoryReport;
import io.slotkeeper.core.request.OperationCodec;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.OperationResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MemoryRebalanceRequestTest {
    private static final Moment NOW = new Moment(1_000_000_000, Samples.AT);
    private static final OperationKind KIND = OperationKind.REBALANCE_BY_MEMORY;

    @Test
    void theRequestIsNotQueued() {
        assertThat(refusal(Samples.migrating()).code()).isEqualTo(RefusalCode.OPERATION_IN_PROGRESS);
    }

    @Test
    void aShardThatDoesNotRespondCausesARefusal() {
        assertThat(refusal(Samples.formed()).code()).isEqualTo(RefusalCode.MEMORY_NOT_MEASURED);
    }

    @Test
    void replanningKeepsTheMeasuredMigrations() {
        List<SlotMove> moves = List.of(Samples.move("0-9"));

        assertThat(MovePlans.replan(Samples.formed().map(), new OperationPlan(KIND, "", "rebalance.", moves))
                        .moves())
                .isEqualTo(moves);
    }

    @Test
    void aFollowerReceivesTheWholeDryRun() {
        MemoryBalance balance = new MemoryBalance(
                List.of(new MemoryBalance.ShardChange("s1", 1.5, 1, 2, 3, 4, true)),
                5,
                6,
                List.of(new MemoryBalance.OversizedSlot(7, "s1", 8)));
        OperationResult planned = new OperationResult.Planned(
                new OperationPlan(KIND, "", "rebalance.", List.of()),
                List.of(),
                List.of(),
                List.of(),
                Optional.of(new MemoryReport(balance, Map.of("s1", MeasuringMethod.SCAN))));

        assertThat(OperationCodec.decodeResult(OperationCodec.encode(planned))).isEqualTo(planned);
    }

    private static Result.Refused refusal(ClusterState state) {
        ControlLoop loop = new ControlLoop(ControlOptions.of(new ClusterSettings(2, 1)));
        loop.step(new ControlEvent.LeadershipGained(1, state, "c-1"), NOW);
        loop.step(new ControlEvent.LeadershipConfirmed(0, FeatureLevel.LATEST), NOW);
        Heartbeat heartbeat = Heartbeat.of(
                FeatureLevel.LATEST, Samples.report(1, "i1", 1, ProcessState.GONE, Samples.primaryView(1)));
        loop.step(new ControlEvent.HeartbeatReceived(heartbeat), NOW);
        OperationRequest request = new OperationRequest.Start(
                KIND, SlotSet.empty(), "", Placement.BALANCED, Map.of(), List.of(), MoveSettings.DEFAULTS, false);
        return loop.step(new ControlEvent.Requested(1, request), NOW).stream()
                .filter(Effect.Answer.class::isInstance)
                .map(effect -> (Result.Refused) ((Effect.Answer) effect).result())
                .findFirst()
                .orElseThrow();
    }
}
