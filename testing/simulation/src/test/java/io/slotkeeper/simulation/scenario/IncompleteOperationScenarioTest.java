package io.slotkeeper.simulation.scenario;

import static io.slotkeeper.simulation.scenario.OperationHelpers.accepted;
import static io.slotkeeper.simulation.scenario.OperationHelpers.addSpare;
import static io.slotkeeper.simulation.scenario.OperationHelpers.request;
import static io.slotkeeper.simulation.scenario.OperationHelpers.state;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An operation that cannot do all of its work still finishes, and reports what is left. */
class IncompleteOperationScenarioTest {
    private final StagedCluster cluster = StagedCluster.formed(2, 1);
    private final FakeAgent replica = cluster.replicasOf("s1").get(0);

    @Test
    void aCleanRemovalIsComplete() {
        assertThat(runToEnd(OperationKind.REMOVE_REPLICA, "", replica.name())).isEqualTo(OperationStatus.COMPLETE);
    }

    @Test
    void aRemovedNodeKeepsItsKeysAndALaterRemovalIsNotBlamed() {
        cluster.makePrimaryWithoutSlots(replica, 100_000);
        OperationStatus status = runToEnd(OperationKind.REMOVE_REPLICA, "", replica.name());
        assertThat(status.code()).isEqualTo("NODE_NOT_RETIRED");
        assertThat(status.text()).contains(replica.name(), "was not emptied");
        assertThat(runToEnd(OperationKind.REMOVE_SHARD, "s2").text()).doesNotContain(replica.name());
    }

    @Test
    void aNodeOfARemovedShardCannotBeReset() {
        failAlways(replica, CommandType.RETIRE);
        OperationStatus status = runToEnd(OperationKind.REMOVE_SHARD, "s1");
        assertThat(status.code()).isEqualTo("NODE_NOT_RETIRED");
        assertThat(status.text()).contains(replica.name());
    }

    @Test
    void aRemovedNodeRunsButCannotBeUsed() {
        replica.problem(NodeProblem.DATA_WITHOUT_SLOTS);
        cluster.run(1000);
        assertThat(runToEnd(OperationKind.REMOVE_REPLICA, "", replica.name()).code())
                .isEqualTo("NODE_NOT_RETIRED");
    }

    @Test
    void aRemovedNodeIsDown() {
        cluster.crash(replica);
        cluster.run(3000);
        assertThat(runToEnd(OperationKind.REMOVE_REPLICA, "", replica.name()).code())
                .isEqualTo("NODE_UNREACHABLE");
    }

    @Test
    void aMemberDoesNotForgetTheRemovedNode() {
        failAlways(cluster.primaryOf("s2"), CommandType.FORGET);
        assertThat(runToEnd(OperationKind.REMOVE_REPLICA, "", replica.name()).code())
                .isEqualTo("NODES_DISAGREE");
    }

    @ParameterizedTest
    @EnumSource(names = {"ADD_REPLICA", "ADD_SHARD"})
    void aNewNodeDoesNotReplicate(OperationKind kind) {
        FakeAgent first = addSpare(cluster);
        FakeAgent failing = addSpare(cluster);
        failAlways(failing, CommandType.FOLLOW);
        OperationStatus status =
                runToEnd(kind, kind == OperationKind.ADD_SHARD ? "" : "s1", first.name(), failing.name());
        assertThat(status.state()).isEqualTo(OperationState.ABORTED);
        assertThat(status.text()).contains(failing.name(), "has not joined");
    }

    private static void failAlways(FakeAgent agent, CommandType type) {
        IntStream.range(0, 5000).forEach(attempt -> agent.scheduleReaction(type, Reaction.FAIL));
    }

    private OperationStatus runToEnd(OperationKind kind, String shard, String... nodes) {
        Operation started = accepted(cluster, request(kind, shard, nodes));
        assertThat(cluster.runUntil(() -> !state(cluster, started).isLive(), 80_000))
                .isTrue();
        return state(cluster, started).status();
    }
}
