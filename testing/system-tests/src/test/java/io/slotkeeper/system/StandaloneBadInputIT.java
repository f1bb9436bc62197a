package io.slotkeeper.system;

import static io.slotkeeper.system.ClusterRestView.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Connects agents of misconfigured groups to a coordinator that manages the healthy group {@code good}. Each mistake must
 * be explained, and no server may lose its data. Every server that is not a replica holds one key with its own name.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(PrintLogs.class)
class StandaloneBadInputIT implements PrintLogs.Source {
    private static final String KEY = "owner";
    private static final int FAILED = 1;

    private final Map<String, RedisServer> servers = new HashMap<>();
    private final Map<String, List<String>> agents = new HashMap<>();
    private SystemCluster cluster;

    @BeforeAll
    void start() {
        cluster = SystemCluster.start(SystemOptions.ofGroups("standalone-bad-input", List.of("good"), 1)
                .withSecurity(Security.NONE)
                .inOneJvm());
        try (RedisProbe primary = cluster.probe(cluster.primary("good"))) {
            primary.command("SET", KEY, "good");
        }
        clusterNode("clustered", "good");
        primary("stranger", "good");
        primary("twin1", "twins");
        primary("twin2", "twins");
        primary("head", "chain");
        replica("middle", "chain", "head");
        replica("tail", "chain", "middle");
        primary("bare1", "unguarded");
        replica("bare2", "unguarded", "bare1");
        cluster.agents().startExtras("misconfigured", agents);
    }

    @AfterAll
    void stop() {
        servers.values().forEach(RedisServer::close);
        servers.values().forEach(server -> FreePorts.release(server.port()));
        if (cluster != null) {
            cluster.close();
        }
    }

    @Override
    public SystemCluster cluster() {
        return cluster;
    }

    @Test
    void aServerInClusterModeDoesNotJoinAGroup() {
        Await.asserted(SOON, () -> {
            JsonNode node = cluster.rest().get("/v1/nodes/clustered");
            assertThat(node.path("problem").asText()).as(node.toString()).isEqualTo("CLUSTER_ENABLED");
            assertThat(node.path("problemText").asText()).contains("cluster-enabled no");
        });

        awaitFinding("MIXED_MODES", "clustered");
        assertThat(cluster.replicas("good")).doesNotContain("clustered");
        assertHolds("clustered", "clustered");
    }

    @Test
    void twoPrimariesWithDataAreNotAdopted() {
        assertAdoptionRefused("twins", "twin1", "twin2", "primaries");
        awaitFinding("GROUP_CONFLICT", "twin1", "twin2");

        assertHolds("twin1", "twin1");
        assertHolds("twin2", "twin2");
    }

    @Test
    void chainedReplicasAreAdoptedOnlyOnceTheyFollowThePrimary() {
        assertAdoptionRefused("chain", "tail", "chained replicas are not supported", "REPLICAOF");

        command(
                "tail",
                "REPLICAOF",
                "127.0.0.1",
                Integer.toString(servers.get("head").port()));
        adopt("chain");

        assertThat(cluster.primary("chain")).isEqualTo("head");
        List.of("head", "middle", "tail").forEach(name -> assertHolds(name, "head"));
    }

    @Test
    void anAdoptionAddsTheBootGuardToTheConfigFiles() {
        Path file = servers.get("bare1").options().directory().resolve("redis.conf");
        assertThat(file).content().doesNotContain("min-replicas-to-write");

        adopt("unguarded");

        Await.asserted(
                SOON, () -> assertThat(file).content().contains("min-replicas-to-write 255", "replicaof 127.0.0.1 0"));
        assertHolds("bare2", "bare1");
    }

    /** Two installations often use the same name, such as {@code mymaster}. */
    @Test
    void anotherDataSetWithTheNameOfAManagedGroupIsReportedAndKept() {
        awaitFinding("GROUP_CONFLICT", "stranger", "group good", "--group");

        Await.throughout(Duration.ofSeconds(1), () -> assertHolds("stranger", "stranger"));
        assertThat(cluster.replicas("good")).doesNotContain("stranger");
        try (RedisProbe primary = cluster.probe(cluster.primary("good"))) {
            assertThat(primary.get(KEY)).contains("good");
        }
    }

    /** The ID of a standalone node comes from its agent's name, so the second server would pass for the primary. */
    @Test
    void aSecondAgentWithThePrimarysNameIsRefused() {
        String name = cluster.primary("good");
        JsonNode before = cluster.shard("good");
        primary("namesake", "good");

        JavaProcess duplicate = cluster.agents().startExtra(name, "namesake", agents.get("namesake"));

        assertThat(duplicate.awaitExit(SOON)).as(duplicate.output()).isEqualTo(FAILED);
        assertThat(duplicate.output()).contains("AGENT_NAME_TAKEN");
        assertThat(cluster.shard("good").path("primary")).isEqualTo(before.path("primary"));
        assertHolds("namesake", "namesake");
        try (RedisProbe replica = cluster.probe(cluster.replicas("good").get(0))) {
            assertThat(replica.get(KEY)).contains("good");
        }
    }

    private void awaitFinding(String code, String... explanation) {
        Await.asserted(
                SOON,
                () -> assertThat(cluster.rest().get("/v1/status").findParents("code"))
                        .filteredOn(finding -> finding.path("code").asText().equals(code))
                        .anySatisfy(finding ->
                                assertThat(finding.path("text").asText()).contains(explanation)));
    }

    private void assertAdoptionRefused(String group, String... explanation) {
        Await.asserted(SOON, () -> {
            Rest.Response answer = requestAdoption(group);
            assertThat(answer.code()).as(answer.toString()).isEqualTo("ADOPTION_REFUSED");
            assertThat(answer.body().path("detail").asText()).contains(explanation);
        });
    }

    private JsonNode adopt(String group) {
        Rest.Response[] answer = new Rest.Response[1];
        Await.until(SOON, () -> "the adoption of " + group + ": " + answer[0], () -> {
            answer[0] = requestAdoption(group);
            return answer[0].status() / 100 == 2;
        });
        return answer[0].body();
    }

    private Rest.Response requestAdoption(String group) {
        return cluster.rest().post("/v1/adopt", "{\"group\":\"" + group + "\"}");
    }

    private void assertHolds(String server, String value) {
        assertThat(command(server, "GET", KEY)).as("the key on " + server).isEqualTo(value);
    }

    private Object command(String server, String... words) {
        try (RedisProbe probe = new RedisProbe(servers.get(server).address())) {
            return probe.command(words);
        }
    }

    private void primary(String name, String group) {
        startServer(name, group, StandaloneBadInputIT::unmanaged);
        command(name, "SET", KEY, name);
    }

    private void replica(String name, String group, String primary) {
        startServer(
                name,
                group,
                options -> unmanaged(options)
                        .withReplicaOf("127.0.0.1", servers.get(primary).port()));
        Await.asserted(SOON, () -> assertThat(command(name, "GET", KEY)).isNotNull());
    }

    private void clusterNode(String name, String group) {
        startServer(name, group, UnaryOperator.identity());
        command(
                name,
                "CLUSTER",
                "ADDSLOTS",
                command(name, "CLUSTER", "KEYSLOT", KEY).toString());
        Await.asserted(SOON, () -> command(name, "SET", KEY, name));
    }

    private static RedisServerOptions unmanaged(RedisServerOptions options) {
        return options.withoutClusterMode().withRedisDefaults().withLine("repl-diskless-sync-delay 0");
    }

    private void startServer(String name, String group, UnaryOperator<RedisServerOptions> change) {
        int port = FreePorts.reserve();
        RedisServer server = new RedisServer(
                RedisBinary.find(),
                change.apply(RedisServerOptions.in(cluster.scratch().resolve(name), port)));
        servers.put(name, server);
        server.start().awaitAnswering(SOON);
        agents.put(name, List.of("--redis=" + server.address(), "--group=" + group));
    }
}
