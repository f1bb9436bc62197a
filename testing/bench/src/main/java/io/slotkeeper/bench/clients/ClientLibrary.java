package io.slotkeeper.bench.clients;

import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.sync.RedisAdvancedClusterCommands;
import io.slotkeeper.client.Resend;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.jedis.JedisAdapter;
import io.slotkeeper.client.lettuce.FollowingClusterClient;
import io.slotkeeper.client.vertx.FollowingRedis;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisAPI;
import io.vertx.redis.client.RedisClientType;
import io.vertx.redis.client.RedisOptions;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import redis.clients.jedis.HostAndPort;

/**
 * The client libraries that have an adapter. Each runs with its defaults. Like the libraries themselves, the adapters
 * resend writes that may then run twice.
 */
public enum ClientLibrary implements MeasuredClient {
    JEDIS("Jedis") {
        @Override
        Connected plain(List<HostAndPort> nodes) {
            return connected(redis.clients.jedis.RedisClusterClient.builder()
                    .nodes(Set.copyOf(nodes))
                    .build());
        }

        @Override
        Connected withAdapter(SlotMapSubscription slots, List<HostAndPort> nodes, RetryPolicy policy) {
            return connected(JedisAdapter.following(slots, Set.copyOf(nodes))
                    .withPolicy(policy)
                    .builder()
                    .build());
        }

        private static Connected connected(redis.clients.jedis.RedisClusterClient client) {
            return new Connected(client::set, client::get, client::close);
        }
    },

    LETTUCE("Lettuce") {
        @Override
        Connected plain(List<HostAndPort> nodes) {
            return connected(RedisClusterClient.create(address(nodes)));
        }

        @Override
        Connected withAdapter(SlotMapSubscription slots, List<HostAndPort> nodes, RetryPolicy policy) {
            return connected(FollowingClusterClient.create(slots, List.of(address(nodes)), policy));
        }

        private static RedisURI address(List<HostAndPort> nodes) {
            return RedisURI.create(nodes.get(0).getHost(), nodes.get(0).getPort());
        }

        private static Connected connected(RedisClusterClient client) {
            RedisAdvancedClusterCommands<String, String> commands =
                    client.connect().sync();
            return new Connected(commands::set, commands::get, client::close);
        }
    },

    VERTX("Vert.x") {
        @Override
        Connected plain(List<HostAndPort> nodes) {
            Vertx vertx = Vertx.vertx();
            return connected(vertx, Redis.createClient(vertx, options(nodes)));
        }

        @Override
        Connected withAdapter(SlotMapSubscription slots, List<HostAndPort> nodes, RetryPolicy policy) {
            Vertx vertx = Vertx.vertx();
            return connected(vertx, FollowingRedis.create(vertx, slots, options(nodes), policy));
        }

        private static RedisOptions options(List<HostAndPort> nodes) {
            return new RedisOptions()
                    .setType(RedisClientType.CLUSTER)
                    .setEndpoints(nodes.stream().map(node -> "redis://" + node).toList());
        }

        private static Connected connected(Vertx vertx, Redis client) {
            RedisAPI commands = RedisAPI.api(client);
            return new Connected(
                    (key, value) -> await(commands.set(List.of(key, value))),
                    key -> await(commands.get(key)),
                    () -> vertx.close()
                            .toCompletionStage()
                            .toCompletableFuture()
                            .join());
        }

        private static void await(Future<?> future) throws Exception {
            future.toCompletionStage().toCompletableFuture().get(2, TimeUnit.MINUTES);
        }
    };

    private static final RetryPolicy POLICY = RetryPolicy.DEFAULT.withResend(Resend.REPEATABLE);

    private final String label;

    ClientLibrary(String label) {
        this.label = label;
    }

    /** Writes one key and waits for the reply. */
    interface Write {
        void set(String key, String value) throws Exception;
    }

    /** Reads one key. */
    interface Read {
        void get(String key) throws Exception;
    }

    /** A connected client, and the action that closes it. */
    record Connected(Write write, Read read, Runnable close) {}

    @Override
    public String label() {
        return label;
    }

    @Override
    public void start(ApplicationContext context, boolean plain, Consumer<Application> started) {
        started.accept(new ThreadsApplication(
                label + ClientsReport.ADAPTER, withAdapter(context.slots(), context.nodes(), POLICY)));
        if (plain) {
            started.accept(new ThreadsApplication(label, plain(context.nodes())));
        }
    }

    /** Connects a client that uses the library's own node discovery. */
    abstract Connected plain(List<HostAndPort> nodes);

    /** Connects a client that uses the adapter. */
    abstract Connected withAdapter(SlotMapSubscription slots, List<HostAndPort> nodes, RetryPolicy policy);
}
