package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.plan.Placement;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.OperationResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import java.util.Map;

/** Requests operations from a {@link StagedCluster}, as the operator would, and waits for their results. */
final class OperationHelpers {
    private OperationHelpers() {}

    static FakeAgent addSpare(StagedCluster cluster) {
        FakeAgent spare = cluster.addAgent();
        assertThat(cluster.runUntil(
                        () -> cluster.log()
                                .state()
                                .nodes()
                                .containsKey(spare.node().id()),
                        2000))
                .isTrue();
        return spare;
    }

    static OperationRequest.Start request(OperationKind kind, String shard, String... nodes) {
        SlotSet slots = kind == OperationKind.MOVE ? SlotSet.parse("0-9") : SlotSet.empty();
        return new OperationRequest.Start(
                kind, slots, shard, Placement.BALANCED, Map.of(), List.of(nodes), MoveSettings.DEFAULTS, false);
    }

    static OperationResult answer(StagedCluster cluster, OperationRequest request) {
        long id = cluster.request(request);
        assertThat(cluster.runUntil(() -> cluster.operationAnswer(id).isPresent(), 2000))
                .isTrue();
        return cluster.operationAnswer(id).orElseThrow();
    }

    static Operation accepted(StagedCluster cluster, OperationRequest request) {
        OperationResult result = answer(cluster, request);
        assertThat(result).isInstanceOf(OperationResult.Accepted.class);
        return ((OperationResult.Accepted) result).operation();
    }

    static RefusalCode refused(StagedCluster cluster, OperationRequest request) {
        OperationResult result = answer(cluster, request);
        assertThat(result).isInstanceOf(Result.Refused.class);
        return ((Result.Refused) result).code();
    }

    static OperationState awaitEnd(StagedCluster cluster, Operation operation) {
        cluster.runUntil(() -> !state(cluster, operation).isLive(), 20_000);
        return state(cluster, operation).state();
    }

    static Operation state(StagedCluster cluster, Operation operation) {
        return cluster.log().state().operations().find(operation.id()).orElseThrow();
    }
}
