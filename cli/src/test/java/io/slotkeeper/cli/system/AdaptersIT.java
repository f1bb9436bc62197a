package io.slotkeeper.cli.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.client.Coordinators;
import io.slotkeeper.client.Resend;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.jedis.JedisAdapter;
import io.slotkeeper.client.jedis.OutcomeUnknownException;
import io.slotkeeper.testkit.NativeCluster;
import io.slotkeeper.testkit.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.RedisClusterClient;

/** The adapters at a primary and its replica, where the test decides what the nodes do and what the coordinator tells of it. */
class AdaptersIT {
    private static final Duration SOON = Duration.ofSeconds(20);

    private static NativeCluster cluster;

    private RedisServer primary;
    private RedisServer replica;
    private ScriptedCoordinator coordinator;
    private SlotMapSubscription slots;

    @BeforeAll
    static void start() {
        cluster = NativeCluster.start(RedisBinary.find(), 1, 1, Duration.ofMinutes(1));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void subscribe() throws InterruptedException {
        cluster.awaitHealthy(SOON);
        primary = cluster.primaryOf(0);
        replica = cluster.servers().get(1 - cluster.servers().indexOf(primary));
        coordinator = new ScriptedCoordinator(inMap(primary), inMap(replica));
        slots = SlotMapSubscription.to(Coordinators.at(coordinator.address()));
        assertThat(slots.awaitMap(SOON).shards()).hasSize(1);
    }

    @AfterEach
    void unsubscribe() {
        slots.close();
        coordinator.close();
    }

    @Test
    void jedisSendsACommandWithoutAKeyAgainOnlyIfItMay() {
        try (RedisClusterClient careful = jedis(slots, Resend.READS);
                RedisClusterClient bold = jedis(slots, Resend.EVERYTHING)) {
            breakConnectionOf(careful);
            assertThatThrownBy(() -> careful.publish("news", "once")).isInstanceOf(OutcomeUnknownException.class);

            breakConnectionOf(careful);
            assertThat(careful.ping()).isEqualTo("PONG");

            breakConnectionOf(bold);
            assertThat(bold.publish("news", "at least once")).isZero();
        }
    }

    /** The client finds out when it has sent its next command. */
    private void breakConnectionOf(RedisClusterClient client) {
        client.get("k");
        try (RedisProbe node = new RedisProbe(primary.address())) {
            node.command("CLIENT", "KILL", "TYPE", "normal");
        }
    }

    private RedisClusterClient jedis(SlotMapSubscription following, Resend resend) {
        return JedisAdapter.following(following, Set.of(primary.address()))
                .withPolicy(RetryPolicy.DEFAULT.withResend(resend))
                .builder()
                .build();
    }

    private static String inMap(RedisServer server) {
        try (RedisProbe node = new RedisProbe(server.address())) {
            return ScriptedCoordinator.node(node.nodeId(), server.address());
        }
    }
}
