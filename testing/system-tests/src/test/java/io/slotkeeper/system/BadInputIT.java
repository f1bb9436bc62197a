package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Connects agents with unusable servers or names to a coordinator that expects one shard with one replica. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(PrintLogs.class)
class BadInputIT implements PrintLogs.Source {
    private static final Duration START = Duration.ofSeconds(90);
    private static final int FAILED = 1;

    @TempDir
    static Path directory;

    private final List<RedisServer> redis = new ArrayList<>();
    private final List<AutoCloseable> servers = new ArrayList<>();
    private SystemCluster cluster;

    @BeforeAll
    void start() {
        cluster = SystemCluster.coordinatorOnly(
                SystemOptions.of("bad-input", 1, 1).withSecurity(Security.NONE));
    }

    @AfterAll
    void stop() throws Exception {
        cluster.close();
        redis.forEach(RedisServer::close);
        for (AutoCloseable server : servers) {
            server.close();
        }
    }

    @Override
    public SystemCluster cluster() {
        return cluster;
    }

    @Test
    @Order(1)
    void unusableServersAreReportedWithARemedy() throws IOException {
        int garbage = NonRedisServer.startSendingGarbage(servers);
        int closing = NonRedisServer.startClosing(servers);
        int alone = redis(options -> options.withLine("cluster-enabled no"));
        int full = redis(UnaryOperator.identity());
        try (RedisProbe probe = new RedisProbe(redis.get(1).address())) {
            // A node rejects keys until it owns their slot, and keeps the keys when it drops the slot.
            probe.command("CLUSTER", "ADDSLOTS", "12182");
            Await.asserted(
                    SystemCluster.SOON,
                    () -> assertThat(probe.command("SET", "foo", "bar")).isEqualTo("OK"));
            probe.command("CLUSTER", "DELSLOTS", "12182");
        }
        int locked = redis(options -> options.withPassword("not-for-you"));
        cluster.agents()
                .startExtras(
                        "unusable",
                        Map.of(
                                "garbage",
                                redisFlag(garbage),
                                "closing",
                                redisFlag(closing),
                                "alone",
                                redisFlag(alone),
                                "full",
                                redisFlag(full),
                                "locked",
                                redisFlag(locked)));

        assertProblem("garbage", garbage, "NOT_REDIS", "point the agent's --redis at the port of a redis-server");
        assertProblem("closing", closing, "NOT_REDIS", "point the agent's --redis at the port of a redis-server");
        assertProblem("alone", alone, "CLUSTER_DISABLED", "cluster-enabled yes");
        assertProblem("full", full, "DATA_WITHOUT_SLOTS", "FLUSHALL");
        assertProblem("locked", locked, "WRONG_PASSWORD", "--redis-password-file");
        // The leader expects a cluster only while the heartbeats of a cluster node's agent are on time.
        Await.asserted(
                SystemCluster.SOON,
                () -> assertThat(cluster.rest()
                                .exchange("/health/ready")
                                .body()
                                .path("detail")
                                .asText())
                        .contains("0 of 2 nodes"));
    }

    @Test
    @Order(2)
    void theClusterIsNotFormedWithTooFewNodes() {
        int first = redis(UnaryOperator.identity());
        agent("good1", first);
        Await.asserted(START, () -> {
            JsonNode status = cluster.rest().get("/v1/status");
            assertThat(status.path("phase").asText()).isEqualTo("gathering");
            assertThat(status.path("text").asText())
                    .contains("1 of 2 nodes are available; 1 more are needed to form 1 shards.");
        });
        Rest.Response refused = cluster.rest().promoteNow("failover", "s1", "");
        assertThat(refused.code()).as(refused.toString()).isIn("CLUSTER_NOT_FORMED", "UNKNOWN_SHARD");
    }

    @Test
    @Order(3)
    void duplicateAgentNamesAndSecondAgentsOfANodeAreRefused() {
        int port = redis.get(redis.size() - 1).port();
        JavaProcess duplicate = cluster.agents().startExtra("good1", "namesake", redisFlag(freshRedis()));
        JavaProcess second = cluster.agents().startExtra("second", "second", redisFlag(port));
        assertThat(duplicate.awaitExit(START)).as(duplicate.output()).isEqualTo(FAILED);
        assertThat(duplicate.output())
                .contains("AGENT_NAME_TAKEN")
                .contains("'good1'")
                .contains("names must be unique")
                .contains("a different --name");
        assertThat(second.awaitExit(START)).as(second.output()).isEqualTo(FAILED);
        assertThat(second.output())
                .contains("NODE_ALREADY_GUARDED")
                .contains("'good1'")
                .contains("a node can have only one agent")
                .contains("Point this agent's --redis");
        assertThat(cluster.agent("good1").isAlive()).isTrue();
    }

    @Test
    @Order(4)
    void anExtraNodeBecomesASpare() {
        agent("good2", redis(UnaryOperator.identity()));
        Await.asserted(
                START,
                () -> assertThat(cluster.rest().exchange("/health/ready").status())
                        .isEqualTo(200));
        agent("good3", redis(UnaryOperator.identity()));
        Await.asserted(
                START,
                () -> assertThat(cluster.rest()
                                .get("/v1/nodes/good3")
                                .path("role")
                                .asText())
                        .isEqualTo("spare"));
        assertThat(cluster.shard("s1").path("replicas").size()).isEqualTo(1);
    }

    private int redis(UnaryOperator<RedisServerOptions> change) {
        int port = FreePorts.reserve();
        RedisServerOptions options = change.apply(RedisServerOptions.in(directory.resolve("redis-" + port), port));
        RedisServer server = new RedisServer(RedisBinary.find(), options).start();
        redis.add(server);
        server.awaitAnswering(SystemCluster.SOON);
        return port;
    }

    /** Starts a node without changing which node is last in the list. */
    private int freshRedis() {
        int port = redis(UnaryOperator.identity());
        redis.add(0, redis.remove(redis.size() - 1));
        return port;
    }

    private void agent(String name, int port) {
        cluster.agents().startExtra(name, name, redisFlag(port));
    }

    private static List<String> redisFlag(int port) {
        return List.of("--redis=127.0.0.1:" + port);
    }

    private void assertProblem(String agent, int port, String problem, String remedy) {
        Await.asserted(START, () -> {
            JsonNode node = cluster.rest().get("/v1/nodes/" + agent);
            assertThat(node.path("problem").asText()).as(node.toString()).isEqualTo(problem);
            assertThat(node.path("role").asText()).isEqualTo("unusable");
            assertThat(node.path("problemText").asText()).contains(remedy);
        });
        Await.asserted(
                SystemCluster.SOON,
                () -> assertThat(cluster.history(0)).anySatisfy(entry -> {
                    assertThat(entry.path("code").asText()).isEqualTo("NODE_" + problem);
                    assertThat(entry.path("text").asText())
                            .contains("127.0.0.1:" + port)
                            .contains(remedy);
                }));
        Await.asserted(
                SystemCluster.SOON,
                () -> assertThat(cluster.coordinator().output()).contains("127.0.0.1:" + port + " of agent " + agent));
    }
}
