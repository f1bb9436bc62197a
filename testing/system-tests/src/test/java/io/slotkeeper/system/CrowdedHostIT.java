package io.slotkeeper.system;

import static io.slotkeeper.system.SystemCluster.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Two hosts with just so many groups that their agents are quiet. */
@ExtendWith(PrintLogs.class)
@Tag("long")
class CrowdedHostIT implements PrintLogs.Source {
    private static final List<String> GROUPS =
            IntStream.rangeClosed(1, 26).mapToObj(i -> "g" + i).toList();
    private static final long BEYOND_SILENCE_TIMEOUT_MILLIS = 1500;

    private SystemCluster cluster;

    @Override
    public SystemCluster cluster() {
        return cluster;
    }

    @AfterEach
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void aQuietGroupIsFailedOverAndSwitchedOverWithItsData() {
        cluster = SystemCluster.coordinatorOnly(SystemOptions.ofGroups("crowded", GROUPS, 1)
                .withZones("east", "west")
                .withSecurity(Security.password(Security.PASSWORD)));
        cluster.agents().startHostAgents();
        cluster.awaitHealthy();
        ShardFixture crashing = new ShardFixture(cluster, "g1");
        ShardFixture switching = new ShardFixture(cluster, "g2");
        String crashed = crashing.primary();
        String former = switching.primary();
        crashing.command(crashed, "SET", "key", "kept");
        cluster.awaitReplicated("g1");

        Await.until(
                SOON,
                () -> "a live agent to omit its heartbeats",
                () -> cluster.rest().get("/v1/nodes").findParents("agentAlive").stream()
                        .anyMatch(CrowdedHostIT::isQuiet));

        cluster.server(crashed).kill9();
        Await.until(
                SOON,
                () -> "a successor of " + crashed,
                () -> !crashing.primary().equals(crashed));
        assertThat(crashing.command(crashing.primary(), "GET", "key")).isEqualTo("kept");

        switching.command(former, "SET", "key", "kept");
        Await.asserted(
                SOON, () -> assertThat(cluster.cli("switchover", "g2").code()).isZero());
        assertThat(switching.primary()).isNotEqualTo(former);
        assertThat(switching.command(switching.primary(), "GET", "key")).isEqualTo("kept");
    }

    private static boolean isQuiet(JsonNode node) {
        return node.path("agentAlive").asBoolean()
                && node.path("reportAgeMillis").asLong() > BEYOND_SILENCE_TIMEOUT_MILLIS;
    }
}
