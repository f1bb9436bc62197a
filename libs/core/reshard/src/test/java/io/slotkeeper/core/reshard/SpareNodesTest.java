package io.slotkeeper.core.reshard;

import static io.slotkeeper.core.fixture.Samples.AT;
import static io.slotkeeper.core.fixture.Samples.node;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.plan.Placement;
import io.slotkeeper.core.plan.Spread;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.LayoutRecord.ShardFormed;
import io.slotkeeper.core.raftlog.LayoutRecord.ShardRemoved;
import io.slotkeeper.core.raftlog.NodeRecord.NodeRegistered;
import io.slotkeeper.core.raftlog.OperationRecord.OperationChanged;
import io.slotkeeper.core.raftlog.OperationRecord.OperationStarted;
import io.slotkeeper.core.raftlog.StateCodec;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Nodes 7 and 8 belonged to shard s3, which has been removed. Each shard has one replica. */
class SpareNodesTest {
    private final LoopContext context = new LoopContext(ControlOptions.of(new ClusterSettings(2, 1)));
    private final OperationPlanner planner = new OperationPlanner(context);

    @Test
    void removedNodesAreNamedWhenAShardNeedsThem() {
        context.replaceState(afterRemoval());
        receiveHeartbeats(7, 8);

        assertThatThrownBy(() -> planner.plan(request(OperationKind.ADD_SHARD)))
                .hasMessage(
                        "a shard needs 2 spare nodes that are empty and reachable; found 0, plus 2 (a7,a8) removed from"
                                + " the cluster earlier; removed nodes are reused only when you name them: --nodes a7,a8");
        assertThat(planner.plan(request(OperationKind.ADD_SHARD, "a7", "a8"))
                        .added()
                        .orElseThrow()
                        .nodes())
                .containsExactly(node(7), node(8));
        assertThatThrownBy(() -> planner.plan(request(OperationKind.ADD_REPLICA)))
                .hasMessageEndingWith("--nodes a7");
    }

    @Test
    void theRefusalExplainsWhatIsMissingBesidesRemovedNodes() {
        context.replaceState(afterRemoval());
        receiveHeartbeats(7);
        assertThatThrownBy(() -> planner.plan(request(OperationKind.ADD_SHARD)))
                .hasMessageEndingWith(
                        "found 0, plus 1 (a7) removed from the cluster earlier; start more nodes with their agents");
        assertThatThrownBy(() -> planner.plan(request(OperationKind.ADD_SHARD, "a7")))
                .hasMessage("a shard needs 2 nodes, but the request names only a7");

        receiveHeartbeats(6);
        assertThatThrownBy(() -> planner.plan(request(OperationKind.ADD_SHARD)))
                .hasMessageContaining("found 1 (a6), plus 1 (a7)")
                .hasMessageEndingWith("--nodes a6,a7");
    }

    @Test
    void nodesOfAShardThatWasNeverFormedAreSparesAgain() {
        ClusterState state = Samples.after(
                adding(),
                changed(OperationState.RUNNING, OperationState.ABORTING),
                new ShardRemoved("s3", "ABORT_REQUESTED", AT),
                changed(OperationState.ABORTING, OperationState.ABORTED));
        assertThat(state.map().shard("s3")).isEmpty();
        assertThat(state.membership().departed()).containsExactly(Samples.id(7), Samples.id(8));
        assertThat(StateCodec.decode(StateCodec.encode(state))).isEqualTo(state);
        context.replaceState(state);
        receiveHeartbeats(7, 8);

        OperationPlan again = planner.plan(request(OperationKind.ADD_SHARD));

        assertThat(again.added().orElseThrow().nodes()).containsExactlyInAnyOrder(node(7), node(8));
        assertThat(Samples.after(state, new OperationStarted(2, again, MoveSettings.DEFAULTS, AT))
                        .membership()
                        .departed())
                .isEmpty();
    }

    private static ClusterState afterRemoval() {
        return Samples.after(
                adding(),
                new ShardFormed("s3", 900, AT),
                changed(OperationState.RUNNING, OperationState.DONE),
                new ShardRemoved("s3", "OPERATION_DONE", AT));
    }

    private static ClusterState adding() {
        Shard added = new Shard("s3", 1, SlotSet.empty(), ShardState.FORMING, node(7), List.of(node(8)));
        return Samples.after(
                Samples.formed(),
                new NodeRegistered(node(7), AT),
                new NodeRegistered(node(8), AT),
                new OperationStarted(
                        1, OperationPlan.adding(added, "form s3.", List.of(), Spread.EVEN), MoveSettings.DEFAULTS, AT));
    }

    private static OperationChanged changed(OperationState from, OperationState to) {
        return new OperationChanged(1, from, new OperationStatus(to, "X", ""), AT);
    }

    private void receiveHeartbeats(int... numbers) {
        context.beginStep(new Moment(1_000_000, AT));
        for (int number : numbers) {
            context.detector()
                    .onReport(
                            Samples.report(number, "i", 1, ProcessState.UP, Samples.spareView(number)), context.now());
        }
    }

    private static OperationRequest.Start request(OperationKind kind, String... nodes) {
        return new OperationRequest.Start(
                kind, SlotSet.empty(), "", Placement.BALANCED, Map.of(), List.of(nodes), MoveSettings.DEFAULTS, false);
    }
}
