package io.slotkeeper.system;

import static io.slotkeeper.system.SystemCluster.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** Three groups on two hosts, each of which has one host agent. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(PrintLogs.class)
class HostAgentIT implements PrintLogs.Source {
    private static final List<String> GROUPS = List.of("carts", "jobs", "users");
    private static final List<String> ON_EAST = List.of("a1", "a3", "a5");

    private SystemCluster cluster;
    private List<ShardFixture> groups;

    @BeforeAll
    void start() {
        cluster = SystemCluster.coordinatorOnly(SystemOptions.ofGroups("host-agents", GROUPS, 1)
                .withZones("east", "west")
                .withCoordinatorFlags("--failover-min-interval=0s"));
        cluster.agents().startHostAgents();
        cluster.awaitHealthy();
        groups = GROUPS.stream().map(name -> new ShardFixture(cluster, name)).toList();
    }

    @Override
    public SystemCluster cluster() {
        return cluster;
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @BeforeEach
    void heal() {
        cluster.heal();
    }

    @Test
    void theDeathOfAHostAgentReplacesNoPrimaryAndRejectsNoWrite() {
        List<String> primaries = primaries();
        Await.asserted(SOON, () -> assertThat(membershipOnEast()).containsOnly("joined"));

        cluster.agent("a1").kill9();

        Await.throughout(Duration.ofSeconds(3), () -> writeTo(groups));
        Await.asserted(SOON, () -> assertThat(membershipOnEast()).containsOnly("left"));
        cluster.heal();
        assertThat(primaries()).isEqualTo(primaries);
    }

    @Test
    void aStoppedServerIsReplacedWhileItsNeighborsServe() {
        ShardFixture stuck = groups.getFirst();
        String primary = stuck.primary();
        List<ShardFixture> others = groups.subList(1, groups.size());
        List<String> before = others.stream().map(ShardFixture::primary).toList();

        cluster.server(primary).sigstop();
        try {
            Await.until(SOON, () -> "a successor of " + primary, () -> {
                writeTo(others);
                return !stuck.primary().equals(primary);
            });
        } finally {
            cluster.server(primary).close();
        }

        assertThat(others).extracting(ShardFixture::primary).isEqualTo(before);
    }

    @Test
    void aServerIsRemovedAndAddedWithoutARestartAndABrokenFileChangesNothing() throws IOException {
        JavaProcess host = cluster.agent("a1");
        Path file = cluster.agents().serverDirectory("east").resolve("a1.yaml");
        String settings = Files.readString(file);

        Files.writeString(file, settings + "\nhang-aftr: 2s\n");
        host.awaitOutput("Agent a1 keeps its former settings: " + file, SOON);
        assertThat(isAlive("a1")).isTrue();

        Files.delete(file);
        Await.until(SOON, () -> "agent a1 to stop", () -> !isAlive("a1"));
        assertThat(isAlive("a3")).isTrue();

        Files.writeString(file, settings);
        Await.until(SOON, () -> "agent a1 to return", () -> isAlive("a1"));
        assertThat(host.isAlive()).isTrue();
    }

    @Test
    void theStatusAndTheHistoryCanBeFiltered() {
        assertThat(cluster.cli("status", "--group=c*,users").out())
                .contains("carts", "users")
                .doesNotContain("jobs");
        assertThat(cluster.cli("status", "--group=x*").err()).contains("No group matches");
        assertThat(cluster.cli("history", "--group=jobs", "--since=2h").out())
                .contains("jobs")
                .doesNotContain("carts");
        assertThat(cluster.cli("history", "--since=2999-01-01").out()).doesNotContain("jobs");
    }

    private List<String> primaries() {
        return groups.stream().map(ShardFixture::primary).toList();
    }

    private static void writeTo(List<ShardFixture> groups) {
        groups.forEach(group -> assertThat(group.command(group.primary(), "SET", "key", "value"))
                .isEqualTo("OK"));
    }

    private boolean isAlive(String agent) {
        return node(agent).path("agentAlive").asBoolean();
    }

    private Stream<String> membershipOnEast() {
        return ON_EAST.stream().map(agent -> node(agent).path("membership").asText());
    }

    private JsonNode node(String agent) {
        return cluster.rest().get("/v1/nodes/" + agent);
    }
}
