package io.slotkeeper.simulation.scenario;

import static io.slotkeeper.simulation.scenario.OperationHelpers.accepted;
import static io.slotkeeper.simulation.scenario.OperationHelpers.addSpare;
import static io.slotkeeper.simulation.scenario.OperationHelpers.awaitEnd;
import static io.slotkeeper.simulation.scenario.OperationHelpers.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * An agent's node has returned with a new node ID, and both IDs are registered. The operator still refers to the node
 * by the agent's name.
 */
class SharedAgentNameScenarioTest {
    private final StagedCluster cluster = StagedCluster.formed(1, 1);

    @Test
    void aSwitchoverPromotesTheCurrentNode() {
        FakeAgent agent = rejoinWithNewNodeId(cluster.replicasOf("s1").get(0));

        switchOverTo(agent);

        assertThat(cluster.acceptsWrites(agent)).isTrue();
    }

    @Test
    void aReplicaIsRemovedAlthoughASpareHadTheSameName() {
        FakeAgent agent = rejoinWithNewNodeId(addSpare(cluster));

        accepted(cluster, request(OperationKind.REMOVE_REPLICA, "", agent.name()));

        assertThat(cluster.shard("s1").replica(agent.node().id())).isEmpty();
    }

    @Test
    void aPrimaryWithoutHeartbeatsIsNotReportedSafeToStop() {
        FakeAgent agent = rejoinWithNewNodeId(addSpare(cluster));
        switchOverTo(agent);
        agent.stop();
        cluster.restartCoordinators();
        cluster.run(3000);

        long request = cluster.request(new MaintenanceRequest.Drain(agent.name(), 5000, false));
        cluster.run(1000);

        assertThat(cluster.maintenanceAnswer(request)).containsInstanceOf(Result.Refused.class);
    }

    private FakeAgent rejoinWithNewNodeId(FakeAgent agent) {
        cluster.restartWithNewNodeId(agent);
        cluster.run(5000);
        awaitEnd(cluster, accepted(cluster, request(OperationKind.ADD_REPLICA, "s1", agent.name())));
        cluster.run(3000);
        return agent;
    }

    private void switchOverTo(FakeAgent agent) {
        cluster.request(new PromotionRequest(ElectionKind.SWITCHOVER, "s1", Optional.of(agent.name()), 5000));
        cluster.run(5000);
    }
}
