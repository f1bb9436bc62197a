package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A host is replaced: an agent of the same name reports again, about a new node at another address. Nobody guards the former node. */
class AbandonedNodeScenarioTest {
    private final StagedCluster cluster = StagedCluster.formed(1, 2);
    private final FakeAgent primary = cluster.primaryOf("s1");
    private final List<FakeAgent> replicas = cluster.replicasOf("s1");

    @BeforeEach
    void fill() {
        cluster.write("s1", 100);
        cluster.run(2000);
    }

    @Test
    void aPrimaryThatIsGoneIsReplaced() {
        cluster.loseLeader();
        moveAgentOf(primary);
        cluster.crash(primary);
        cluster.changeLeader();

        assertThat(cluster.runUntil(() -> replicas.stream().anyMatch(cluster::acceptsWrites), 10_000))
                .isTrue();
    }

    @Test
    void oneThatAnswersStaysAndPeopleAreTold() {
        moveAgentOf(primary);
        cluster.run(20_000);

        assertThat(cluster.acceptsWrites(primary)).isTrue();
        assertThat(replicas).noneMatch(cluster::acceptsWrites);
        assertThat(cluster.isWell()).isFalse();
    }

    @Test
    void aReplicaHoldsUpNeitherAFailoverNorTheCopiesOfOthers() {
        long keys = primary.node().keys();
        moveAgentOf(replicas.get(0));
        cluster.crash(replicas.get(0));

        cluster.crash(primary);
        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(replicas.get(1)), 1000))
                .isTrue();

        cluster.start(primary, true);
        assertThat(cluster.runUntil(() -> primary.node().keys() == keys, 20_000))
                .isTrue();
    }

    private void moveAgentOf(FakeAgent former) {
        former.stop();
        cluster.run(3000);
        cluster.addAgent(former.name(), "elsewhere", cluster.addNode());
        cluster.run(3000);
    }
}
