package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import io.slotkeeper.simulation.cluster.StagedGroups;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.FakeStandalone;
import io.slotkeeper.simulation.redis.ForeignData;
import io.slotkeeper.simulation.redis.Write;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A heartbeat with the name of a group's primary arrives from another address. */
class MovedAgentScenarioTest {

    private static final String GROUP = "jobs";
    private static final String NEW_HOST = "10.9.9.9";

    private final StagedCluster cluster = StagedGroups.formed(1, GROUP);
    private final FakeAgent primary = cluster.primaryOf(GROUP);
    private final Node registered = cluster.shard(GROUP).primary();

    @Test
    void theSameProcessMovesAtOnce() {
        cluster.changeAddress(primary, NEW_HOST);
        cluster.run(500);

        assertThat(cluster.shard(GROUP).primary().host()).isEqualTo(NEW_HOST);
        assertThat(cluster.acceptsWrites(primary)).isTrue();
    }

    @Test
    void aServerThatHasRestartedElsewhereRejoinsWithItsData() {
        primary.stop();
        cluster.redis().crash(primary.node());
        cluster.run(3000);
        cluster.changeAddress(primary, NEW_HOST);
        primary.restart();
        cluster.start(primary, false);
        cluster.run(5000);

        assertThat(cluster.shard(GROUP).node(registered.id()).orElseThrow().host())
                .isEqualTo(NEW_HOST);
        assertThat(primary.node().follows(cluster.primaryOf(GROUP).node())).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"jobs", "shop"})
    void anotherServerWithDataIsDismissed(String group) {
        primary.stop();
        FakeAgent second = startSecondAgent(group);
        ForeignData.replaceFiles(second.node(), false);

        assertDismissed(second);
        assertThat(Write.isForeign(second.node().data)).isTrue();
    }

    @Test
    void anEmptyServerIsDismissedWhileTheOldOneRuns() {
        primary.stop();

        assertDismissed(startSecondAgent(GROUP));
    }

    private FakeAgent startSecondAgent(String group) {
        FakeNode server = FakeNode.withoutClusterMode(registered.id(), 7999, new FakeStandalone(group, NEW_HOST, 7999));
        return cluster.addAgent(server, new AgentIdentity(primary.name(), "second", "", NEW_HOST, 7999, 0), 1000);
    }

    private void assertDismissed(FakeAgent second) {
        cluster.run(8000);

        assertThat(second.isRunning()).as(cluster::trace).isFalse();
        assertThat(cluster.shard(GROUP).primary()).isEqualTo(registered);
        assertThat(cluster.acceptsWrites(primary)).isTrue();
    }
}
