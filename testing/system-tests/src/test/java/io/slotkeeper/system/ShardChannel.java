package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.cluster.pubsub.StatefulRedisClusterPubSubConnection;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.slotkeeper.client.Coordinators;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.jedis.JedisAdapter;
import io.slotkeeper.client.lettuce.FollowingClusterClient;
import io.slotkeeper.client.vertx.FollowingRedis;
import io.slotkeeper.client.vertx.ShardedSubscription;
import io.slotkeeper.testkit.Login;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisShardedPubSub;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisException;

/** A shard channel to which Jedis, Lettuce and Vert.x have subscribed. */
final class ShardChannel implements AutoCloseable {
    private final String name;
    private final SlotMapSubscription slots;
    private final RedisClusterClient jedis;
    private final FollowingClusterClient lettuce;
    private final StatefulRedisClusterPubSubConnection<String, String> connection;
    private final CompletableFuture<Void> listening;
    private final Vertx vertx = Vertx.vertx();
    private final FollowingRedis redis;
    private final ShardedSubscription subscription;
    private volatile String toJedis = "";
    private volatile String toLettuce = "";
    private volatile String toVertx = "";

    private final JedisShardedPubSub listener = new JedisShardedPubSub() {
        @Override
        public void onSMessage(String channel, String message) {
            toJedis = message;
        }
    };

    private ShardChannel(String coordinator, List<HostAndPort> nodes, Login login, String name) {
        this.name = name;
        this.slots = SlotMapSubscription.to(Coordinators.at(coordinator));
        this.jedis = JedisAdapter.following(slots, Set.copyOf(nodes))
                .withConfig(login.jedisConfig().build())
                .builder()
                .build();
        this.lettuce = FollowingClusterClient.create(
                slots, List.of(ClientSettings.lettuce(nodes.get(0), login)), RetryPolicy.DEFAULT);
        this.connection = lettuce.connectPubSub();
        connection.addListener(new RedisPubSubAdapter<String, String>() {
            @Override
            public void smessage(String channel, String message) {
                toLettuce = message;
            }
        });
        connection.sync().ssubscribe(name);
        this.listening = CompletableFuture.runAsync(
                () -> io.slotkeeper.client.jedis.ShardedSubscription.follow(slots, jedis, listener, name));
        this.redis =
                FollowingRedis.create(vertx, slots, ClientSettings.vertx(nodes.get(0), login), RetryPolicy.DEFAULT);
        this.subscription = ShardedSubscription.follow(redis, name, message -> toVertx = message.toString())
                .toCompletionStage()
                .toCompletableFuture()
                .join();
    }

    static ShardChannel open(SystemCluster cluster, String name) {
        return open("127.0.0.1:" + cluster.httpPort(), cluster.addresses(), cluster.login(), name);
    }

    static ShardChannel open(String coordinator, List<HostAndPort> nodes, Login login, String name) {
        return new ShardChannel(coordinator, nodes, login, name);
    }

    /** Publishes the message until all subscribers have received it. */
    void awaitMessages(String message) {
        Await.until(
                SystemCluster.SOON,
                () -> "'" + message + "' at Jedis ('" + toJedis + "'), Lettuce ('" + toLettuce + "') and Vert.x ('"
                        + toVertx + "')",
                () -> {
                    publish(message);
                    return toJedis.equals(message) && toLettuce.equals(message) && toVertx.equals(message);
                });
    }

    private void publish(String message) {
        try {
            jedis.spublish(name, message);
        } catch (JedisException e) {
            // The message may have been published. The next attempt publishes it again anyway.
            assertThat(e).hasMessageContaining("may or may not have run");
        }
    }

    /** Unsubscribes all clients, and checks that the adapters do not subscribe again. */
    void assertUnsubscribes() {
        listener.sunsubscribe();
        connection.sync().sunsubscribe(name);
        subscription.close();
        Await.until(SystemCluster.SOON, () -> "the Jedis subscription to end", listening::isDone);
        assertThat(listening).isCompleted();
        Await.asserted(
                SystemCluster.SOON,
                () -> assertThat(jedis.spublish(name, "no subscribers")).isZero());
    }

    @Override
    public void close() {
        redis.close();
        vertx.close().toCompletionStage().toCompletableFuture().join();
        connection.close();
        lettuce.close();
        jedis.close();
        slots.close();
    }
}
