package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.AbstractRedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.api.sync.RedisAdvancedClusterCommands;
import io.slotkeeper.client.Coordinators;
import io.slotkeeper.client.Resend;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.jedis.JedisAdapter;
import io.slotkeeper.client.lettuce.FollowingClusterClient;
import io.slotkeeper.client.vertx.FollowingRedis;
import io.slotkeeper.testkit.Login;
import io.slotkeeper.testkit.OutageMeter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.redis.client.RedisAPI;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.Response;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.ValueOperations;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;

/**
 * Runs one application for each client library that has an adapter. Each application writes to all shards and reads its
 * writes back.
 */
final class Applications implements AutoCloseable {
    /**
     * Retries repeatable writes. An application has to opt in to this; otherwise it gets errors for writes that a crash
     * interrupted.
     */
    private static final RetryPolicy POLICY =
            RetryPolicy.DEFAULT.withRetryTimeout(Duration.ofSeconds(20)).withResend(Resend.REPEATABLE);

    private static final int THREADS = 3;
    /** A thread count above the size of the connection pools: 8 in Jedis, 6 in Vert.x. */
    private static final int MANY_THREADS = 12;
    /** Longer than any outage that a test allows, so that a timeout never unblocks a thread. */
    private static final int JEDIS_TIMEOUT_MILLIS = 60_000;

    private static final int KEYS = 100;
    private static final Duration PAUSE = Duration.ofMillis(5);

    private final int threads;
    private final Map<String, OutageMeter> running = new LinkedHashMap<>();
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();

    /** The operations that an application runs on its client. */
    private interface Client {
        void set(String key, String value) throws Exception;

        String get(String key) throws Exception;
    }

    private Applications(int threads) {
        this.threads = threads;
    }

    static Applications start(SystemCluster cluster) {
        return start(cluster, coordinatorOf(cluster));
    }

    /**
     * Starts the applications with so many threads that some wait for a pooled connection when a node does not reply.
     */
    static Applications startWithManyThreads(SystemCluster cluster) {
        return start(cluster, coordinatorOf(cluster), MANY_THREADS);
    }

    private static String coordinatorOf(SystemCluster cluster) {
        return "http://127.0.0.1:" + cluster.httpPort();
    }

    /**
     * Starts the applications with a coordinator address, which may be invalid. Returns when every application has
     * received a few hundred replies.
     */
    static Applications start(SystemCluster cluster, String coordinator) {
        return start(cluster, coordinator, THREADS);
    }

    private static Applications start(SystemCluster cluster, String coordinator, int threads) {
        Applications all = new Applications(threads);
        try {
            all.startAll(cluster, coordinator);
            return all;
        } catch (RuntimeException | AssertionError e) {
            all.close();
            throw e;
        }
    }

    private void startAll(SystemCluster cluster, String coordinator) {
        Coordinators coordinators = Coordinators.at(coordinator);
        Set<HostAndPort> nodes = Set.copyOf(cluster.addresses());
        HostAndPort first = cluster.addresses().get(0);
        Login login = cluster.login();
        run("Jedis", jedis(follow(coordinators), nodes, login));
        run("Lettuce", lettuce(follow(coordinators), ClientSettings.lettuce(first, login)));
        run("Vert.x", vertx(follow(coordinators), ClientSettings.vertx(first, login)));
        run("Spring", spring(follow(coordinators), ClientSettings.lettuce(first, login)));
        running.forEach((name, meter) -> Await.until(
                SystemCluster.SOON,
                () -> name + " to get replies; errors: " + meter.errors(),
                () -> meter.answers() > 300));
    }

    /** Opens a new subscription, because the applications share nothing. */
    private SlotMapSubscription follow(Coordinators coordinators) {
        return open(SlotMapSubscription.to(coordinators));
    }

    private Client jedis(SlotMapSubscription slots, Set<HostAndPort> nodes, Login login) {
        RedisClusterClient jedis = open(JedisAdapter.following(slots, nodes)
                .withConfig(
                        login.jedisConfig().timeoutMillis(JEDIS_TIMEOUT_MILLIS).build())
                .withPolicy(POLICY)
                .builder()
                .build());
        return new Client() {
            @Override
            public void set(String key, String value) {
                jedis.set(key, value);
            }

            @Override
            public String get(String key) {
                return jedis.get(key);
            }
        };
    }

    private Client lettuce(SlotMapSubscription slots, RedisURI node) {
        FollowingClusterClient client = open(FollowingClusterClient.create(slots, List.of(node), POLICY));
        RedisAdvancedClusterCommands<String, String> lettuce = client.connect().sync();
        return new Client() {
            @Override
            public void set(String key, String value) {
                lettuce.set(key, value);
            }

            @Override
            public String get(String key) {
                return lettuce.get(key);
            }
        };
    }

    /** Configures Spring Data Redis as described in docs/clients.md. */
    private Client spring(SlotMapSubscription slots, RedisURI node) {
        LettuceConnectionFactory connections =
                new LettuceConnectionFactory(
                        new RedisClusterConfiguration(List.of(node.getHost() + ":" + node.getPort()))) {
                    @Override
                    protected AbstractRedisClient createClient() {
                        return FollowingClusterClient.create(slots, List.of(node), POLICY);
                    }
                };
        connections.afterPropertiesSet();
        connections.start();
        open(connections::destroy);
        ValueOperations<String, String> redis = new StringRedisTemplate(connections).opsForValue();
        return new Client() {
            @Override
            public void set(String key, String value) {
                redis.set(key, value);
            }

            @Override
            public String get(String key) {
                return redis.get(key);
            }
        };
    }

    private Client vertx(SlotMapSubscription slots, RedisOptions node) {
        Vertx vertx = Vertx.vertx();
        open(() -> await(vertx.close()));
        RedisAPI redis = RedisAPI.api(FollowingRedis.create(vertx, slots, node, POLICY));
        return new Client() {
            @Override
            public void set(String key, String value) throws Exception {
                await(redis.set(List.of(key, value)));
            }

            @Override
            public String get(String key) throws Exception {
                Response answer = await(redis.get(key));
                return answer == null ? null : answer.toString();
            }
        };
    }

    private static <T> T await(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(1, TimeUnit.MINUTES);
    }

    private <T extends AutoCloseable> T open(T resource) {
        resources.push(resource);
        return resource;
    }

    private void run(String name, Client client) {
        running.put(name, open(OutageMeter.start(threads, PAUSE.multipliedBy(threads / THREADS), (thread, number) -> {
            String key = name + ":" + thread + ":" + number % KEYS;
            client.set(key, Long.toString(number));
            // The last write before a crash can be lost, because Redis replies before it replicates.
            String before = number < KEYS ? null : Long.toString(number - KEYS);
            assertThat(client.get(key)).as(key).isIn(Long.toString(number), before);
        })));
    }

    /** Waits until every thread has received another reply. */
    void awaitReplies() {
        long now = System.nanoTime();
        running.forEach((name, meter) -> Await.until(
                SystemCluster.SOON,
                () -> "a thread of " + name + " has had no reply for " + meter.longest() + "; " + meter.errors(),
                () -> meter.haveAllAnswersSince(now)));
    }

    /** Injects a fault, and checks that no application saw an error or an outage longer than the limit. */
    void assertTolerates(String fault, Duration longest, Runnable injection) {
        running.values().forEach(OutageMeter::reset);
        injection.run();
        running.forEach((name, meter) -> {
            System.out.printf(
                    "%s, %s: no reply for %d ms%n", fault, name, meter.longest().toMillis());
            assertThat(meter.errors()).as("%s: errors of %s", fault, name).isEmpty();
            assertThat(meter.longest())
                    .as("%s: longest outage of %s", fault, name)
                    .isLessThan(longest);
        });
    }

    @Override
    public void close() {
        while (!resources.isEmpty()) {
            try {
                resources.pop().close();
            } catch (Exception e) {
                throw new IllegalStateException("cannot close a client", e);
            }
        }
    }
}
