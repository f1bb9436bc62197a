package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A host is replaced: an agent with the same name reports a new node at another address. The former node is left
 * without an agent.
 */
@Tag("full")
class AbandonedNodeScenarioTest {
    private final StagedCluster cluster = StagedCluster.formed(1, 2, true);
    private final FakeAgent primary = cluster.primaryOf("s1");
    private final List<FakeAgent> replicas = cluster.replicasOf("s1");

    @BeforeEach
    void writeKeys() {
        cluster.write("s1", 100);
        cluster.run(2000);
    }

    @Test
    void aPrimaryThatIsDownIsReplaced() {
        cluster.loseLeader();
        moveAgentOf(primary);
        cluster.crash(primary);
        cluster.changeLeader();

        assertThat(cluster.runUntil(() -> replicas.stream().anyMatch(cluster::acceptsWrites), 10_000))
                .isTrue();
    }

    @Test
    void aPrimaryThatStillAnswersIsKeptAndReported() {
        moveAgentOf(primary);
        cluster.run(20_000);

        assertThat(cluster.acceptsWrites(primary)).isTrue();
        assertThat(replicas).noneMatch(cluster::acceptsWrites);
        assertThat(cluster.isHealthy()).isFalse();
        assertThat(cluster.leader().loop().overview(cluster.now()).toString())
                .contains("has moved to a different address")
                .doesNotContain("restart the agent");
    }

    /** A sidecar agent starts before its server. */
    @Test
    void aClosedPortAtTheNewAddressIsNotTakenForACrash() {
        primary.stop();
        cluster.run(3000);
        FakeNode notStarted = cluster.addNode();
        cluster.redis().crash(notStarted);
        cluster.addAgent(primary.name(), "elsewhere", notStarted);
        cluster.run(10_000);
        assertThat(replicas).noneMatch(cluster::acceptsWrites);

        cluster.crash(primary);

        assertThat(cluster.runUntil(() -> replicas.stream().anyMatch(cluster::acceptsWrites), 3000))
                .isTrue();
    }

    /** The primary has no agent, so no lease expiry would stop its writes. */
    @Test
    void failoverIsRefusedWhileReplicasStillReachThePrimary() {
        moveAgentOf(primary);
        cluster.isolateFromCoordinators(primary);
        cluster.run(10_000);

        long request = cluster.request(new PromotionRequest(ElectionKind.FAILOVER, "s1", Optional.empty(), 5000));
        cluster.run(10_000);

        assertThat(cluster.answer(request).orElseThrow())
                .isInstanceOfSatisfying(
                        Result.Refused.class,
                        refused -> assertThat(refused.text()).contains("no agent enforces its lease"));
        assertThat(replicas).noneMatch(cluster::acceptsWrites);
    }

    @Test
    void anAbandonedReplicaBlocksNeitherFailoverNorFullSyncs() {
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
