package io.slotkeeper.system;

import static io.vertx.redis.client.Request.cmd;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.client.Resend;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.jedis.JedisAdapter;
import io.slotkeeper.client.jedis.ShardedSubscription;
import io.slotkeeper.client.vertx.FollowingRedis;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.RedisReplicas;
import io.vertx.redis.client.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.JedisShardedPubSub;
import redis.clients.jedis.RedisClusterClient;

/** The Jedis and Vert.x adapters while a node is down, or closes its connections after a switchover. */
class AdapterNodeChangesIT extends SingleShardAdapterFixture {
    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void closeClients() {
        vertx.close().await();
    }

    @Test
    @SuppressWarnings("deprecation") // JedisCluster is the client for Jedis before 7.2.
    void jedisSkipsADownReplicaAndUsesItAgainLater() {
        try (JedisCluster redis =
                JedisAdapter.following(slots, Set.of(primary.address())).cluster()) {
            redis.set("k", "v");
            whileReplicaIsDown(() -> {
                assertThat(redis.scanIteration(10, "*").collect(new ArrayList<>()))
                        .containsExactly("k");
                assertThat(redis.scriptLoad("return 1")).isNotEmpty();
            });

            assertThat(run(replica, "SCRIPT", "EXISTS", redis.scriptLoad("return 2")))
                    .isEqualTo(List.of(1L));
        }
    }

    @Test
    void vertxSkipsADownReplicaAndUsesItAgainLater() {
        FollowingRedis redis = redis(RedisReplicas.ALWAYS);
        assertReply(redis.send(cmd(Command.MSET, "a", 1, "b", 2)), "OK");
        whileReplicaIsDown(() -> {
            assertReply(redis.send(cmd(Command.MGET, "b", "none", "a")), "[2, null, 1]");
            assertReply(redis.send(cmd(Command.PUBLISH, "news", "x")), "0");
            assertReply(redis.send(cmd(Command.DBSIZE)), "2");
            assertReply(redis.batch(List.of(cmd(Command.INCR, "a"), cmd(Command.INCR, "b"))), "[2, 3]");
            assertReply(
                    redis.connect().compose(all -> all.send(cmd(Command.PING)).eventually(all::close)), "PONG");
        });

        run(replica, "CONFIG", "RESETSTAT");
        assertReply(redis.send(cmd(Command.EXISTS, "none")), "0");
        awaitInfo(replica, "keyspace_misses", "1");
    }

    @Test
    void vertxSendsACommandWithHundredsOfSlotsOnOneConnection() {
        FollowingRedis redis = redis(RedisReplicas.NEVER);
        Request mset = cmd(Command.MSET);
        Request del = cmd(Command.DEL);
        IntStream.range(0, 500).forEach(i -> {
            mset.arg("k" + i).arg(i);
            del.arg("k" + i);
        });

        assertReply(redis.send(mset), "OK");
        assertReply(redis.send(cmd(Command.KEYS, "k499*")), "[k499]");
        assertReply(redis.send(del), "500");
    }

    @Test
    void connectionsThatAFormerPrimaryClosedCauseNoUnknownOutcome() {
        FollowingRedis following = redis(RedisReplicas.NEVER);
        assertReply(following.send(cmd(Command.PING)), "PONG");
        try (RedisClusterClient redis = jedis(slots, Resend.NOTHING)) {
            // One connection is in use during the switchover, and another one is opened after it.
            try (Connection borrowed = redis.getConnectionFromSlot(0)) {
                publish(nodeJson(replica), nodeJson(primary));
                redis.scriptLoad("return 1");
                assertThat(borrowed.ping()).isTrue();
            }
            run(primary, "CLIENT", "KILL", "TYPE", "normal");
            publish(nodeJson(primary), nodeJson(replica));

            assertThat(redis.incr("count")).isOne();
            assertReply(following.send(cmd(Command.INCR, "count")), "2");
        }
    }

    @Test
    @SuppressWarnings("deprecation") // JedisCluster is the client for Jedis before 7.2.
    void aJedisShardChannelFollowsASwitchoverOnAConnectionForReplicaReads() {
        assumeShardChannels();
        CompletableFuture<String> received = new CompletableFuture<>();
        JedisShardedPubSub listener = new JedisShardedPubSub() {
            @Override
            public void onSMessage(String channel, String message) {
                received.complete(message);
                sunsubscribe();
            }
        };
        try (JedisCluster redis = JedisAdapter.following(slots, Set.of(primary.address()))
                .withConfig(DefaultJedisClientConfig.builder()
                        .readOnlyForRedisClusterReplicas()
                        .build())
                .cluster()) {
            CompletableFuture<?> listening =
                    CompletableFuture.runAsync(() -> ShardedSubscription.followCluster(slots, redis, listener, "news"));
            awaitInfo(primary, "pubsubshard_channels", "1");
            switchOver();
            awaitInfo(replica, "pubsubshard_channels", "1");
            run(replica, "SPUBLISH", "news", "moved");

            assertThat(received).succeedsWithin(TIMEOUT).isEqualTo("moved");
            assertThat(listening).succeedsWithin(TIMEOUT);
        }
    }

    private void whileReplicaIsDown(Runnable check) {
        String up = nodeJson(replica);
        replica.sigstop();
        try {
            publish(nodeJson(primary), up.replaceFirst("\\{", "{\"down\":true,"));
            check.run();
        } finally {
            replica.sigcont();
        }
        publish(nodeJson(primary), up);
    }

    /** Publishes a map, and waits until the adapters have applied it. */
    private void publish(String newPrimary, String newReplica) {
        CompletableFuture<?> applied = slots.after(slots.map());
        coordinator.skipTo(newPrimary, newReplica);
        assertThat(applied).succeedsWithin(TIMEOUT);
    }

    private FollowingRedis redis(RedisReplicas replicas) {
        RedisOptions options = new RedisOptions()
                .setConnectionString("redis://" + primary.address())
                .setUseReplicas(replicas);
        return FollowingRedis.create(vertx, slots, options, RetryPolicy.DEFAULT.withResend(Resend.NOTHING));
    }

    private static void assertReply(Future<?> reply, String expected) {
        assertThat(reply.map(Object::toString).toCompletionStage().toCompletableFuture())
                .succeedsWithin(TIMEOUT)
                .isEqualTo(expected);
    }
}
