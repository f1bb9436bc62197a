package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lettuce.core.RedisURI;
import io.slotkeeper.client.Coordinators;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.jedis.JedisAdapter;
import io.slotkeeper.client.lettuce.FollowingClusterClient;
import io.slotkeeper.client.vertx.FollowingRedis;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.Request;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;

/** Points each cluster adapter at a server without cluster mode, before any coordinator has sent a map. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AdaptersWithoutClusterModeIT {
    private final int port = FreePorts.reserve();
    private final int absentCoordinator = FreePorts.reserve();
    private RedisServer server;
    private SlotMapSubscription slots;

    @BeforeAll
    void start(@TempDir Path directory) {
        RedisServerOptions options = RedisServerOptions.in(directory, port).withLine("cluster-enabled no");
        server = new RedisServer(RedisBinary.find(), options).start();
        server.awaitAnswering(Duration.ofSeconds(20));
        slots = SlotMapSubscription.to(Coordinators.at("http://127.0.0.1:" + absentCoordinator));
    }

    @AfterAll
    void stop() {
        slots.close();
        server.close();
        FreePorts.release(port);
        FreePorts.release(absentCoordinator);
    }

    @Test
    void jedisNamesItsSentinelClient() {
        JedisAdapter adapter = JedisAdapter.following(slots, Set.of(new HostAndPort("127.0.0.1", port)));

        assertThatThrownBy(adapter::builder).hasMessageContaining("RedisSentinelClient");
    }

    @Test
    void lettuceNamesItsSentinelClient() {
        try (FollowingClusterClient client = FollowingClusterClient.create(
                slots, List.of(RedisURI.create("127.0.0.1", port)), RetryPolicy.DEFAULT)) {
            assertThatThrownBy(client::connect).hasStackTraceContaining("RedisURI.Builder.sentinel");
        }
    }

    @Test
    void vertxNamesItsSentinelClient() {
        Vertx vertx = Vertx.vertx();
        try {
            RedisOptions options = new RedisOptions().setConnectionString("redis://127.0.0.1:" + port);
            FollowingRedis redis = FollowingRedis.create(vertx, slots, options, RetryPolicy.DEFAULT);

            assertThatThrownBy(() ->
                            redis.send(Request.cmd(Command.GET).arg("key")).await())
                    .hasMessageContaining("RedisClientType.SENTINEL");
        } finally {
            vertx.close().await();
        }
    }
}
