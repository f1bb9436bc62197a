package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** All nodes get new addresses and the old ones drop packets, so the nodes report lost peers only after the node timeout. */
class NewAddressesScenarioTest {
    private final StagedCluster cluster = StagedCluster.formed(2, 1);
    private long keys;

    @BeforeEach
    void moveAllNodes() {
        cluster.write("s1", 100);
        cluster.run(2000);
        keys = cluster.primaryOf("s1").node().keys();
        cluster.changeAllAddressesAndDropPackets();
    }

    @Test
    void theLeaderIntroducesTheNodesAgain() {
        assertHeals();
        assertThat(cluster.primaryOf("s1").node().keys()).isEqualTo(keys);
    }

    @Test
    void aNewLeaderThatMissedTheAddressChangeIntroducesThem() {
        cluster.run(1000);
        cluster.changeLeader();

        assertHeals();
    }

    @Test
    void aPrimaryThatCrashesBeforeTheIntroductionIsReplaced() {
        FakeAgent primary = cluster.primaryOf("s1");
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        cluster.run(1000);
        cluster.crash(primary);
        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(replica), 25_000))
                .isTrue();
        cluster.start(primary, true);

        assertHeals();
        assertThat(cluster.primaryOf("s1").node().keys()).isEqualTo(keys);
    }

    private void assertHeals() {
        assertThat(cluster.runUntil(
                        () -> cluster.agents().stream().allMatch(cluster::isFullyConnected) && cluster.isHealthy(),
                        25_000))
                .isTrue();
    }
}
