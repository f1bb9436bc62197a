package io.slotkeeper.core.replication;

import static io.slotkeeper.core.fixture.FakeGroups.operation;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.FakeGroups;
import io.slotkeeper.core.map.InSyncSet;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.raftlog.Checkpoint;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the checkpoints of a group with primary a1 and replicas a2 and a3, and the failovers that rest on them. */
class InSyncSetsTest {
    private final FakeGroups groups = FakeGroups.confirmed();

    @BeforeEach
    void formGroup() {
        groups.form("jobs", "a1", "a2", "a3");
    }

    @Test
    void aHealthyGroupWaitsForAllReplicasAndCommitsNothingMore() {
        Checkpoint settled = checkpoint();
        groups.server("a1").offset += 500;
        groups.advance(10_000);

        assertThat(members()).containsExactly("a2", "a3");
        assertThat(acks()).isEqualTo(2);
        assertThat(settled.minAcks()).isEqualTo(2);
        assertThat(checkpoint()).isEqualTo(settled);
    }

    @Test
    void aSlowReplicaLeavesAfterASecond() {
        stall("a3");
        groups.advance(800);
        assertThat(acks()).isEqualTo(2);

        groups.advance(800);
        assertThat(members()).containsExactly("a2");
        assertThat(acks()).isEqualTo(1);
        assertThat(checkpoint().minAcks()).isEqualTo(1);
    }

    @Test
    void theProofReliesOnAReturningReplicaOnlyAfterOldMapsHaveExpired() {
        stall("a3");
        groups.settle();
        groups.server("a3").stalled = false;
        groups.advance(2500);
        assertThat(acks()).isEqualTo(2);

        groups.advance(InSyncSet.EXPIRY_MILLIS - 1000);
        assertThat(checkpoint().minAcks()).isEqualTo(1);
        groups.advance(1500);
        assertThat(checkpoint().minAcks()).isEqualTo(2);
    }

    @Test
    void theReplicaWithAllWritesIsPromoted() {
        stall("a2");
        groups.settle();
        groups.server("a1").running = false;
        groups.settle();

        assertThat(groups.members("jobs")).startsWith("a3");
    }

    @Test
    void aLaggingReplicaIsNotPromotedAfterADoubleFailure() {
        stall("a3");
        groups.settle();
        groups.server("a1").running = false;
        groups.server("a2").running = false;
        groups.advance(10_000);

        assertThat(groups.members("jobs")).startsWith("a1");
        assertThat(groups.codes()).contains("CONFIRMED_WRITES_AT_RISK");
        assertThat(groups.overview().text()).contains("`slotkeeper failover jobs --force`");
    }

    @Test
    void aReplicaThatDiedBeforeTheCheckpointDoesNotDelayTheFailover() {
        groups.server("a3").running = false;
        groups.settle();
        groups.server("a1").running = false;
        groups.advance(500);

        assertThat(groups.members("jobs")).startsWith("a2");
    }

    @Test
    void theFailoverContinuesWhenASilentReplicaReports() {
        groups.server("a3").agentRunning = false;
        groups.settle();
        groups.server("a1").running = false;
        groups.settle();
        assertThat(groups.members("jobs")).startsWith("a1");

        groups.server("a3").agentRunning = true;
        groups.settle();
        assertThat(groups.group("jobs").primary().agent()).isIn("a2", "a3");
    }

    @Test
    void theOnlyReplicaIsPromotedAlthoughItWasSlow() {
        groups.accept(operation(OperationKind.REMOVE_REPLICA, "", "a3"));
        groups.settle();
        stall("a2");
        groups.advance(2000);
        groups.server("a1").running = false;
        groups.settle();

        assertThat(groups.members("jobs")).startsWith("a2");
    }

    @Test
    void theSetEndsWithTheLastReplica() {
        groups.accept(operation(OperationKind.REMOVE_REPLICA, "", "a2", "a3"));

        assertThat(groups.state().map().acksOf(groups.group("jobs"))).isEmpty();
        assertThat(groups.codes()).contains("IN_SYNC_SET_ENDED");
    }

    @Test
    void theSetEndsWithARelease() {
        groups.accept(FakeGroups.release("jobs"));

        assertThat(groups.state().map().inSyncSets()).isEmpty();
    }

    private void stall(String agent) {
        groups.server(agent).stalled = true;
        groups.server("a1").offset += 500;
    }

    private Checkpoint checkpoint() {
        return groups.state().checkpoint("jobs").orElseThrow();
    }

    private int acks() {
        return groups.state().map().acksOf(groups.group("jobs")).orElseThrow();
    }

    private List<String> members() {
        return groups.state().map().inSyncSets().get("jobs").members().stream()
                .map(id -> groups.state().nodes().get(id))
                .map(Node::agent)
                .sorted()
                .toList();
    }
}
