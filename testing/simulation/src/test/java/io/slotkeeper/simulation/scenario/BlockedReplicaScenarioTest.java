package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import org.junit.jupiter.api.Test;

/** An endless script blocks a replica. */
class BlockedReplicaScenarioTest {
    @Test
    void anotherReplicaTakesOverFromACandidateThatBlocksAfterItsElection() {
        StagedCluster cluster = StagedCluster.formed(1, 2);
        cluster.delayNext(CommandType.PROMOTE, 100);
        cluster.crash(cluster.primaryOf("s1"));
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 1000))
                .isTrue();
        FakeAgent blocked =
                cluster.agent(cluster.sent(AgentCommand.Promote.class).get(0).agent());
        cluster.redis().runEndlessScript(blocked.node());

        assertThat(cluster.runUntil(cluster::isReady, 4000)).isTrue();
        assertThat(cluster.primaryOf("s1")).isNotEqualTo(blocked);
        assertThat(blocked.node().isHung()).as("the script is not killed").isTrue();
    }

    @Test
    void theScriptOnTheOnlyReplicaIsStoppedWhenThePrimaryFails() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        long keys = replica.node().keys();
        cluster.redis().runEndlessScript(replica.node());
        cluster.run(20_000);
        assertThat(replica.node().isHung())
                .as("the script is not killed while the primary serves")
                .isTrue();

        cluster.crash(cluster.primaryOf("s1"));

        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(replica), 2000)).isTrue();
        assertThat(replica.node().keys()).isEqualTo(keys);
        assertThat(cluster.log().state().history())
                .anyMatch(entry -> entry.code().equals("SCRIPT_KILLED"));
    }

    @Test
    void theStatusWarnsAgainstRestartingTheOnlyCopy() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        cluster.hang(cluster.replicasOf("s1").get(0), true);
        cluster.run(2000);
        cluster.crash(cluster.primaryOf("s1"));
        cluster.run(2000);

        assertThat(cluster.leader().loop().overview(cluster.leader().now()).text())
                .contains("Do not restart it")
                .doesNotContain("Start ", "Restart it", "Otherwise restart it");
    }
}
