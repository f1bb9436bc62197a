package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.slotkeeper.client.Coordinators;
import io.slotkeeper.client.Resend;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.jedis.JedisAdapter;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.NativeCluster;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import redis.clients.jedis.RedisClusterClient;

/**
 * Base class for adapter tests against one primary and its replica. The test controls the nodes, and the slot map that
 * a scripted coordinator publishes.
 */
abstract class SingleShardAdapterFixture {
    static final Duration TIMEOUT = Duration.ofSeconds(20);

    static NativeCluster cluster;

    RedisServer primary;
    RedisServer replica;
    ScriptedCoordinator coordinator;
    SlotMapSubscription slots;

    /** {@code TAKE} blocks and {@code PUT} does not, which only the server can tell. */
    @BeforeAll
    static void start() {
        cluster = NativeCluster.start(
                RedisBinary.find(),
                1,
                1,
                Duration.ofMinutes(1),
                options -> options.withLine("rename-command BZPOPMIN TAKE").withLine("rename-command LPUSHX PUT"));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void subscribe() throws InterruptedException {
        cluster.awaitHealthy(TIMEOUT);
        primary = cluster.primaryOf(0);
        replica = cluster.servers().get(1 - cluster.servers().indexOf(primary));
        try (RedisProbe node = new RedisProbe(primary.address())) {
            node.command("CONFIG", "RESETSTAT");
            node.command("FLUSHALL");
            Await.until(
                    TIMEOUT,
                    () -> "an empty replica",
                    () -> node.command("WAIT", "1", "200").equals(1L));
        }
        coordinator = new ScriptedCoordinator(nodeJson(primary), nodeJson(replica));
        slots = SlotMapSubscription.to(Coordinators.at(coordinator.address()));
        assertThat(slots.awaitMap(TIMEOUT).shards()).hasSize(1);
    }

    @AfterEach
    void unsubscribe() {
        setFenced(false);
        slots.close();
        coordinator.close();
    }

    void promoteReplica() {
        try (RedisProbe node = new RedisProbe(replica.address())) {
            node.command("CLUSTER", "FAILOVER", "TAKEOVER");
        }
    }

    void assumeShardChannels() {
        try (RedisProbe node = new RedisProbe(primary.address())) {
            assumeThat(node.info("redis_version"))
                    .as("Redis version; SSUBSCRIBE needs 7.0")
                    .doesNotStartWith("6.");
        }
    }

    RedisClusterClient jedis(SlotMapSubscription following, Resend resend) {
        return JedisAdapter.following(following, Set.of(primary.address()))
                .withPolicy(RetryPolicy.DEFAULT.withResend(resend))
                .builder()
                .build();
    }

    static String nodeJson(RedisServer server) {
        try (RedisProbe node = new RedisProbe(server.address())) {
            return ScriptedCoordinator.node(node.nodeId(), server.address());
        }
    }

    /** Promotes the replica, and publishes the new slot map once the nodes agree. */
    void switchOver() {
        promoteReplica();
        cluster.awaitHealthy(TIMEOUT);
        coordinator.skipTo(nodeJson(replica), nodeJson(primary));
        Await.until(
                TIMEOUT,
                () -> "the new map",
                () -> slots.primaryOf("k").orElseThrow().port() == replica.port());
    }

    void setFenced(boolean on) {
        run(primary, "CONFIG", "SET", "min-replicas-to-write", on ? "9" : "0");
    }

    static Object run(RedisServer server, String... command) {
        try (RedisProbe node = new RedisProbe(server.address())) {
            return node.command(command);
        }
    }

    static void awaitInfo(RedisServer server, String field, String value) {
        try (RedisProbe node = new RedisProbe(server.address())) {
            Await.until(TIMEOUT, () -> field + " to be " + value, () -> value.equals(node.info(field)));
        }
    }
}
