package io.slotkeeper.system;

import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import io.slotkeeper.client.Coordinators;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.jedis.JedisAdapter;
import io.slotkeeper.client.lettuce.FollowingClusterClient;
import io.slotkeeper.client.vertx.FollowingRedis;
import io.vertx.core.Vertx;
import io.vertx.redis.client.RedisAPI;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.RedisReplicas;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import redis.clients.jedis.ClusterCommandObjects;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.RedisProtocol;

/** One client of each library that reads from replicas, and prefers those in a given zone. */
final class ReplicaReaders implements AutoCloseable {
    private final SlotMapSubscription slots;
    private final RedisClusterClient jedis;
    private final FollowingClusterClient lettuce;
    private final StatefulRedisClusterConnection<String, String> connection;
    private final Vertx vertx = Vertx.vertx();
    private final Map<String, UnaryOperator<String>> reads = new LinkedHashMap<>();

    ReplicaReaders(SystemCluster cluster, String zone) throws InterruptedException {
        HostAndPort node = cluster.addresses().get(0);
        slots = SlotMapSubscription.to(Coordinators.at("127.0.0.1:" + cluster.httpPort()));
        slots.awaitMap(SystemCluster.SOON);

        jedis = JedisAdapter.following(slots, Set.copyOf(cluster.addresses()))
                .withConfig(cluster.login()
                        .jedisConfig()
                        .readOnlyForRedisClusterReplicas()
                        .build())
                .withZone(zone)
                .builder()
                .build();
        ClusterCommandObjects commands = new ClusterCommandObjects(RedisProtocol.RESP2);
        reads.put("Jedis", key -> jedis.executeCommandToReplica(commands.get(key)));

        lettuce = FollowingClusterClient.create(
                slots, List.of(ClientSettings.lettuce(node, cluster.login())), RetryPolicy.DEFAULT);
        connection = lettuce.connect();
        connection.setReadFrom(lettuce.readFromZone(zone));
        reads.put("Lettuce", key -> connection.sync().get(key));

        RedisOptions options = ClientSettings.vertx(node, cluster.login()).setUseReplicas(RedisReplicas.SHARE);
        RedisAPI redis = RedisAPI.api(FollowingRedis.create(vertx, slots, options, RetryPolicy.DEFAULT, zone));
        reads.put(
                "Vert.x",
                key -> redis.get(key)
                        .toCompletionStage()
                        .toCompletableFuture()
                        .orTimeout(SystemCluster.SOON.toSeconds(), TimeUnit.SECONDS)
                        .join()
                        .toString());
    }

    /** Returns a function that reads a key, for each library name. */
    Map<String, UnaryOperator<String>> reads() {
        return reads;
    }

    /** Starts a read with Lettuce. The node has been chosen when this method returns. */
    Future<String> beginWithLettuce(String key) {
        return connection.async().get(key);
    }

    @Override
    public void close() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
        lettuce.close();
        jedis.close();
        slots.close();
    }
}
