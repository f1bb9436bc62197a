package io.slotkeeper.simulation.scenario;

import static io.slotkeeper.simulation.scenario.FlawFixture.SHARD;
import static io.slotkeeper.simulation.scenario.FlawFixture.await;
import static io.slotkeeper.simulation.scenario.FlawFixture.awaitPrimary;
import static io.slotkeeper.simulation.scenario.FlawFixture.replica;
import static io.slotkeeper.simulation.scenario.FlawFixture.settle;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.FakeSentinelClient;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.Optional;

/** Scenarios of {@link FlawTest} for servers without cluster mode. */
final class GroupScenarios {
    private GroupScenarios() {}

    /** Only the boot guard protects the replica until the agent is back. */
    static void primaryRestartsEmptyWithoutAgent(FlawFixture fixture) {
        StagedCluster cluster = fixture.group();
        FakeAgent primary = cluster.primaryOf(SHARD);
        FakeAgent replica = replica(cluster);

        primary.stop();
        cluster.restartUnnoticed(primary, true);
        settle(cluster);
        primary.restart();

        awaitPrimary(cluster, replica);
        assertThat(replica.node().keys).isEqualTo(100);
        cluster.dataInvariants().checkEnd();
    }

    /** The client keeps its connection for as long as the server does. */
    static void sentinelClientDuringSwitchover(FlawFixture fixture) {
        StagedCluster cluster = fixture.group();
        FakeAgent replica = replica(cluster);
        FakeSentinelClient client = new FakeSentinelClient(cluster, SHARD);
        cluster.time().every(1, 20_000, client::write);
        settle(cluster);

        cluster.request(new PromotionRequest(ElectionKind.SWITCHOVER, SHARD, Optional.empty(), 1000));
        awaitPrimary(cluster, replica);

        await(cluster, "the client can write", client::canWrite);
        cluster.dataInvariants().checkEnd();
        assertThat(cluster.dataInvariants().checker().lost()).isZero();
    }
}
