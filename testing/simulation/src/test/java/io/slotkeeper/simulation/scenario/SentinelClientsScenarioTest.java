package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.MaintenanceResult;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.PromotionResult;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Covers the table of {@link io.slotkeeper.core.failover.SentinelClients}. */
class SentinelClientsScenarioTest {
    private final StagedCluster cluster = StagedCluster.formed(2, 1);
    private final FakeAgent old = cluster.primaryOf("s1");

    private MaintenanceResult lookUp() {
        long request =
                cluster.request(new MaintenanceRequest.SentinelLookup(old.node().id()));
        cluster.run(50);
        return cluster.maintenanceAnswer(request).orElseThrow();
    }

    private void switchOver(String shard) {
        long request = cluster.request(new PromotionRequest(ElectionKind.SWITCHOVER, shard, Optional.empty(), 1000));
        cluster.runUntil(() -> cluster.answer(request).isPresent(), 1000);
        assertThat(cluster.answer(request)).containsInstanceOf(PromotionResult.Promoted.class);
    }

    private List<String> disconnected() {
        return cluster.sent(AgentCommand.DisconnectClients.class).stream()
                .map(Effect.Send::agent)
                .toList();
    }

    private void assertDisconnectedOnce() {
        cluster.run(3000);
        assertThat(disconnected()).containsExactly(old.name());
        assertThat(cluster.log().state().sentinelTargets()).isEmpty();
    }

    @Test
    void clientsAreDisconnectedAfterTheGracePeriod() {
        assertThat(lookUp()).isInstanceOf(MaintenanceResult.Done.class);
        switchOver("s1");

        assertThat(cluster.runUntil(() -> !disconnected().isEmpty(), 240)).isFalse();
        assertThat(cluster.runUntil(() -> !disconnected().isEmpty(), 300)).isTrue();
        assertDisconnectedOnce();
    }

    @Test
    void aShardWithoutSentinelClientsKeepsItsConnections() {
        lookUp();
        switchOver("s2");
        cluster.run(3000);

        assertThat(disconnected()).isEmpty();
    }

    @Test
    void aNewLeaderDisconnectsTheClients() {
        lookUp();
        switchOver("s1");
        cluster.changeLeader();

        assertDisconnectedOnce();
    }

    @Test
    void aLookupThatArrivesAfterTheSwitchoverCounts() {
        switchOver("s1");
        lookUp();

        assertDisconnectedOnce();
    }

    @Test
    void aNodeThatIsPromotedAgainInTimeKeepsItsClients() {
        lookUp();
        switchOver("s1");
        cluster.run(150);
        switchOver("s1");
        cluster.run(3000);

        assertThat(disconnected()).isEmpty();
        assertThat(cluster.log().state().sentinelTargets())
                .containsExactly(old.node().id());
    }
}
