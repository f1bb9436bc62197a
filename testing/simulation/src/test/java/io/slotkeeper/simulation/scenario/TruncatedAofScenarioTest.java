package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A primary restarts from an AOF while there is no leader. The AOF contains the latest stored replication history, so
 * the agent cannot tell whether later writes are missing.
 */
class TruncatedAofScenarioTest {
    private final StagedCluster cluster = StagedCluster.formed(1, 1);
    private final FakeAgent primary = cluster.primaryOf("s1");
    private final FakeAgent replica = cluster.replicasOf("s1").get(0);

    @BeforeEach
    void storeHistoryAndLoseTheLeader() {
        cluster.run(3000);
        primary.node().disk.backUp(primary.node());
        cluster.loseLeader();
        cluster.run(3000);
    }

    @ParameterizedTest(name = "the AOF is complete: {0}")
    @ValueSource(booleans = {true, false})
    void aReplicaTakesOverOnlyIfItHasMoreWritesAfterTheStoredHistory(boolean complete) {
        long keys = writeAfterTheStoredHistory();
        if (complete) {
            cluster.restartUnnoticed(primary, false);
        } else {
            cluster.restoreUnnoticed(primary);
        }
        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(primary), 10_000))
                .as("serves without a leader")
                .isFalse();

        cluster.changeLeader();
        cluster.run(10_000);

        assertThat(cluster.primaryOf("s1")).isSameAs(complete ? primary : replica);
        assertThat(cluster.acceptsWrites(cluster.primaryOf("s1"))).isTrue();
        assertThat(primary.node().keys()).isEqualTo(replica.node().keys()).isEqualTo(keys);
    }

    /** A coordinator that has just started receives the agents' heartbeats one after the other. */
    @Test
    void aNewLeaderWaitsForTheReplicasHeartbeatBeforeThePrimaryServes() {
        long keys = writeAfterTheStoredHistory();
        cluster.restoreUnnoticed(primary);
        cluster.run(5000);
        cluster.isolateFromCoordinators(replica);
        cluster.restartCoordinators();

        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(primary), 1000))
                .as("serves before the leader has a heartbeat from the replica")
                .isFalse();
        cluster.healNetwork();
        cluster.run(10_000);

        assertThat(cluster.primaryOf("s1")).isSameAs(replica);
        assertThat(replica.node().keys()).isEqualTo(keys);
    }

    @Test
    void withoutLaterWritesThePrimaryResumesWithoutALeader() {
        cluster.restartUnnoticed(primary, false);
        cluster.run(5000);
        assertThat(cluster.write(primary, 3)).isTrue();

        cluster.changeLeader();
        cluster.run(10_000);

        assertThat(cluster.primaryOf("s1")).isSameAs(primary);
        assertThat(replica.node().keys()).isEqualTo(primary.node().keys());
    }

    @Test
    void theOperatorIsAskedIfThePrimaryServedBeforeItsAgentReturned() {
        long keys = writeAfterTheStoredHistory();
        primary.stop();
        cluster.restartUnnoticed(primary, false);
        cluster.run(5000);
        assertThat(cluster.write(primary, 3)).isTrue();

        primary.restart();
        cluster.changeLeader();
        cluster.run(10_000);

        assertThat(cluster.log().state().history())
                .extracting(HistoryEntry::code)
                .contains("COPY_WITHHELD");
        assertThat(primary.node().keys()).isEqualTo(keys + 3);
        assertThat(replica.node().keys()).isEqualTo(keys);
    }

    private long writeAfterTheStoredHistory() {
        assertThat(cluster.write(primary, 7)).isTrue();
        cluster.run(10);
        assertThat(replica.node().keys()).isEqualTo(primary.node().keys());
        assertThat(replica.node().history).isEqualTo(primary.node().history);
        return replica.node().keys();
    }
}
