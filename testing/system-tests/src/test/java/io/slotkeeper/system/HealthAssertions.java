package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.core.protocol.FenceValue;
import io.slotkeeper.testkit.RedisProbe;

/** Checks that the coordinators and the nodes of a {@link SystemCluster} are healthy. No method waits. */
final class HealthAssertions {
    private final SystemCluster cluster;
    private final int expectedNodes;

    HealthAssertions(SystemCluster cluster, int expectedNodes) {
        this.cluster = cluster;
        this.expectedNodes = expectedNodes;
    }

    void assertHealthy() {
        cluster.coordinators()
                .ids()
                .forEach(id -> assertHealthy(id, cluster.rest(id).get("/v1/status")));
        cluster.mode().assertNodesAgree();
        assertThat(cluster.rest().get("/v1/slots").findValues("down"))
                .as("nodes that the slot map marks as down")
                .isEmpty();
        assertThat(cluster.coordinators().ids())
                .as("versions of the coordinators")
                .extracting(
                        id -> cluster.rest(id).get("/v1/slots").path("version").asLong())
                .containsOnly(cluster.version());
    }

    /**
     * Checks the status of one coordinator. All coordinators are checked, because any of them may become the leader.
     */
    private void assertHealthy(String coordinator, JsonNode status) {
        assertThat(status.path("phase").asText())
                .as("phase of %s: %s", coordinator, status)
                .isEqualTo("active");
        assertThat(status.path("ready").asBoolean()).as("ready of " + status).isTrue();
        assertThat(status.path("nodes").size()).as("nodes of " + status).isEqualTo(expectedNodes);
        status.path("nodes").forEach(node -> {
            assertThat(node.path("process").asText()).as("process of " + node).isEqualTo("up");
            assertThat(node.path("agentAlive").asBoolean())
                    .as("agent of " + node)
                    .isTrue();
            boolean primary = node.path("role").asText().equals("primary");
            assertThat(primary || node.path("linkUp").asBoolean())
                    .as("link of " + node)
                    .isTrue();
        });
    }

    /** Checks that no node is fenced. The nodes are queried directly, because heartbeats may be late. */
    void assertNoneFenced() {
        for (String agent : cluster.agents().names()) {
            try (RedisProbe probe = cluster.probe(agent)) {
                assertThat(FenceValue.isFence(probe.config(NodeSettings.MIN_REPLICAS)))
                        .as("fence of " + agent)
                        .isFalse();
            }
        }
    }
}
