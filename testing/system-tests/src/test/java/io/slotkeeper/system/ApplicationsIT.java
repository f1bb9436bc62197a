package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.slotkeeper.client.Coordinators;
import io.slotkeeper.client.Node;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMap;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.jedis.JedisAdapter;
import io.slotkeeper.client.vertx.FollowingRedis;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import io.vertx.core.Vertx;
import io.vertx.redis.client.RedisOptions;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.params.ClientKillParams;
import redis.clients.jedis.params.ClientKillParams.SkipMe;

/**
 * Kills, freezes and replaces primaries while applications read and write through the adapters. No application may see
 * an error. All clients run at the same time, against the same faults.
 */
@OnSharedCluster
class ApplicationsIT {
    /** The limit for a busy machine. See docs/clients.md for the times on an idle one. */
    private static final Duration MAX_OUTAGE = Duration.ofSeconds(5);

    private static final Pattern READS_OR_WRITES = Pattern.compile("^id=(\\d+) .* cmd=(?:get|set) ");

    private static final Pattern GETS = Pattern.compile("cmdstat_get:calls=(\\d+)");

    @Test
    void applicationsSeeNoErrorWhenAPrimaryCrashes(SystemCluster cluster) {
        try (Applications applications = Applications.start(cluster)) {
            for (String shard : List.of("s1", "s2", "s3")) {
                applications.assertTolerates("kill -9 of the primary of " + shard, MAX_OUTAGE, () -> {
                    cluster.server(cluster.primary(shard)).kill9();
                    cluster.heal();
                });
            }
        }
    }

    /** A firewall, a proxy or the node's {@code timeout} setting can close connections while the node is healthy. */
    @Test
    void applicationsSeeNoErrorWhenConnectionsAreClosed(SystemCluster cluster) {
        try (Applications applications = Applications.start(cluster)) {
            applications.assertTolerates("closed connections", MAX_OUTAGE, () -> {
                for (String shard : List.of("s1", "s2", "s3")) {
                    killConnections(
                            cluster, cluster.server(cluster.primary(shard)).address());
                }
            });
        }
    }

    /** Kills the applications' connections, which are those whose last command was GET or SET. */
    private static void killConnections(SystemCluster cluster, HostAndPort node) {
        AtomicLong ended = new AtomicLong();
        try (Jedis jedis = cluster.jedis(node)) {
            Await.until(
                    SystemCluster.SOON,
                    () -> "20 killed connections, but only " + ended + " at " + node,
                    () -> ended.addAndGet(killCurrentConnections(jedis)) >= 20);
        }
    }

    private static long killCurrentConnections(Jedis jedis) {
        return jedis.clientList()
                .lines()
                .map(READS_OR_WRITES::matcher)
                .filter(Matcher::find)
                .mapToLong(client -> jedis.clientKill(
                        new ClientKillParams().id(client.group(1)).skipMe(SkipMe.YES)))
                .sum();
    }

    /** Each thread that gets TRYAGAIN holds a pooled connection, and needs one for its retry. */
    @Test
    void retryingThreadsDoNotDeadlockOnTheConnectionPool(SystemCluster cluster) {
        int threads = 2 * ConnectionPoolConfig.DEFAULT_MAX_TOTAL;
        String refusal =
                "if redis.call('INCR', KEYS[1]) < 50 then return redis.error_reply('TRYAGAIN later') end return 1";
        ExecutorService application = Executors.newFixedThreadPool(threads);
        try (SlotMapSubscription slots = SlotMapSubscription.to(Coordinators.at("127.0.0.1:" + cluster.httpPort()));
                RedisClusterClient redis = JedisAdapter.following(slots, Set.copyOf(cluster.addresses()))
                        .withConfig(cluster.login().jedisConfig().build())
                        .builder()
                        .build()) {
            List<Future<Object>> answers = IntStream.range(0, threads)
                    .mapToObj(i -> application.submit(() -> redis.eval(refusal, 1, "refusals")))
                    .toList();

            answers.forEach(answer -> assertThat(answer)
                    .succeedsWithin(MAX_OUTAGE.multipliedBy(4))
                    .isEqualTo(1L));
            redis.del("refusals");
        } finally {
            application.shutdownNow();
        }
    }

    @Test
    void applicationsSeeNoErrorDuringASwitchover(SystemCluster cluster) {
        try (Applications applications = Applications.start(cluster)) {
            applications.assertTolerates("switchover", MAX_OUTAGE, () -> {
                Promote.bySwitchover(cluster.rest(), "s1");
                cluster.heal();
            });
        }
    }

    /**
     * One address is the coordinator of another cluster, and the other is a Redis node. The clients then discover the
     * nodes as they do without an adapter.
     */
    @Test
    void applicationsWorkWithoutACoordinatorOfTheirCluster(SystemCluster cluster) {
        int unusedPort = FreePorts.reserve();
        try (ScriptedCoordinator otherCoordinator = ScriptedCoordinator.ofAnotherCluster(unusedPort);
                Applications applications = Applications.start(
                        cluster,
                        otherCoordinator.address() + ","
                                + cluster.server(cluster.primary("s1")).address())) {
            applications.assertTolerates(
                    "coordinators of other clusters", MAX_OUTAGE, () -> Promote.bySwitchover(cluster.rest(), "s3"));
        } finally {
            FreePorts.release(unusedPort);
        }
    }

    @Test
    void aVertxClientLeavesTheMapOfAnotherClusterOnceItsSeedAnswers(SystemCluster cluster) throws Exception {
        int unusedPort = FreePorts.reserve();
        RedisServer seed = cluster.server(cluster.replicas("s1").get(0));
        RedisOptions options = ClientSettings.vertx(seed.address(), cluster.login());
        Vertx vertx = Vertx.vertx();
        try (ScriptedCoordinator other = ScriptedCoordinator.ofAnotherCluster(unusedPort);
                SlotMapSubscription slots = SlotMapSubscription.to(Coordinators.at(other.address()))) {
            slots.awaitMap(SystemCluster.SOON);
            FollowingRedis redis = FollowingRedis.create(vertx, slots, options, RetryPolicy.DEFAULT);
            seed.sigstop();
            try {
                // This completes only after the client has stopped waiting for its seed.
                redis.connect().otherwiseEmpty().await(30, TimeUnit.SECONDS);
                assertThat(slots.live()).isTrue();
            } finally {
                seed.sigcontUnlessKilled();
            }

            Await.until(SystemCluster.SOON, () -> "the client to drop the foreign map", () -> !slots.live());
            redis.close().await();
        } finally {
            vertx.close().await();
            FreePorts.release(unusedPort);
            cluster.heal();
        }
    }

    /** Every thread with a command on the frozen primary blocks until the primary is replaced. */
    @Test
    void applicationsSeeNoErrorWhenAPrimaryHangs(SystemCluster cluster) {
        try (Applications applications = Applications.start(cluster)) {
            applications.assertTolerates("SIGSTOP of a primary", MAX_OUTAGE.multipliedBy(2), () -> {
                long entries = cluster.historyEnd();
                RedisServer primary = cluster.server(cluster.primary("s2"));
                primary.sigstop();
                try {
                    cluster.awaitHistory(entries, "s2", "PRIMARY_ACTIVATED", "PRIMARY_HUNG");
                    applications.awaitReplies();
                } finally {
                    primary.sigcontUnlessKilled();
                }
                cluster.heal();
            });
        }
    }

    /** Simulates a partitioned host: existing connections stay open, and new ones get no reply. */
    @Test
    void noThreadStaysBlockedOnAnUnreachablePrimary(SystemCluster cluster) {
        String primary = cluster.primary("s1");
        try (Applications applications = Applications.startWithManyThreads(cluster)) {
            applications.assertTolerates(
                    "an unreachable primary",
                    MAX_OUTAGE.multipliedBy(4),
                    () -> freezeUntilReplaced(cluster, primary, applications));
        }
    }

    /**
     * Simulates the loss of a host that also ran a coordinator. The outage is not limited, because it depends on the
     * coordinator's start time.
     */
    @Test
    @Tag("long")
    void noThreadStaysBlockedOnAPrimaryThatFrozeWhileTheCoordinatorWasDown(SystemCluster cluster) {
        String primary = cluster.primary("s1");
        try (Applications applications = Applications.startWithManyThreads(cluster)) {
            cluster.coordinator().kill9();
            applications.awaitReplies();
            freezeUntilReplaced(cluster, primary, applications);
        }
    }

    /** Freezes a primary and its agent until the primary is replaced and every thread has received a reply. */
    private static void freezeUntilReplaced(SystemCluster cluster, String primary, Applications applications) {
        cluster.agent(primary).freeze();
        cluster.server(primary).sigstop();
        try {
            cluster.coordinators().startMissing();
            cluster.awaitCoordinator();
            Await.until(
                    SystemCluster.SOON,
                    () -> "a failover",
                    () -> !cluster.primary("s1").equals(primary));
            applications.awaitReplies();
        } finally {
            cluster.server(primary).kill9();
            cluster.agent(primary).thaw();
        }
    }

    /** Covers a slot migration and a crash of the slot's primary. */
    @Test
    @Tag("long")
    void shardChannelsFollowTheirSlot(SystemCluster cluster) {
        try (RedisProbe node = cluster.probe(cluster.primary("s1"))) {
            assumeThat(node.info("redis_version"))
                    .as("Redis version; SSUBSCRIBE needs 7.0")
                    .doesNotStartWith("6.");
        }
        try (ShardChannel channel = ShardChannel.open(cluster, HashTags.forSlot(1))) {
            channel.awaitMessages("at first");
            assertThat(cluster.cli("move", "--slots=1", "--to=s2").code()).isZero();
            channel.awaitMessages("after a move");
            cluster.server(cluster.primary("s2")).kill9();
            channel.awaitMessages("after a crash");
            cluster.heal();
            assertThat(cluster.cli("move", "--slots=1", "--to=s1").code()).isZero();
            channel.awaitMessages("back again");
            channel.assertUnsubscribes();
        }
    }

    @Test
    void readsGoToTheReplicaInTheZone(SystemCluster cluster) throws InterruptedException {
        String key = "{" + HashTags.forSlot(0) + "}read";
        String replica = cluster.replicas("s1").get(0);
        String zone = cluster.rest().get("/v1/nodes/" + replica).path("zone").asText();
        try (ReplicaReaders readers = new ReplicaReaders(cluster, zone)) {
            try (RedisProbe primary = cluster.probe(cluster.primary("s1"))) {
                primary.command("SET", key, "1");
                primary.command("WAIT", "1", "0");
            }
            readers.reads().forEach((client, read) -> {
                long before = reads(cluster, replica);
                for (int i = 0; i < 10; i++) {
                    assertThat(read.apply(key)).as(client).isEqualTo("1");
                }
                assertThat(reads(cluster, replica) - before)
                        .as("reads of %s at the replica", client)
                        .isEqualTo(10);
            });
            cluster.server(replica).sigstop();
            // Lettuce fails the first command when the connection is reset, and keeps the others for the next
            // connection.
            Future<String> first = readers.beginWithLettuce(key);
            Future<String> second = readers.beginWithLettuce(key);
            cluster.server(replica).kill9();
            assertThat(List.of(first, second))
                    .allSatisfy(read -> assertThat(read)
                            .succeedsWithin(MAX_OUTAGE.multipliedBy(4))
                            .isEqualTo("1"));
            readers.reads()
                    .forEach((client, read) -> assertThat(read.apply(key))
                            .as("%s without the replica", client)
                            .isEqualTo("1"));
        }
    }

    /** Returns how many GET commands a node has run. */
    private static long reads(SystemCluster cluster, String agent) {
        try (Jedis jedis = cluster.jedis(cluster.server(agent).address())) {
            Matcher calls = GETS.matcher(jedis.info("commandstats"));
            return calls.find() ? Long.parseLong(calls.group(1)) : 0;
        }
    }

    @Test
    void theSubscribedSlotMapMatchesTheCluster(SystemCluster cluster) throws InterruptedException {
        int unusedPort = FreePorts.reserve();
        List<Long> versions = new CopyOnWriteArrayList<>();
        try (SlotMapSubscription slots =
                SlotMapSubscription.to(Coordinators.at("127.0.0.1:" + unusedPort, "127.0.0.1:" + cluster.httpPort()))) {
            SlotMap first = slots.awaitMap(SystemCluster.SOON);
            slots.addListener(map -> versions.add(map.version()));
            Promote.bySwitchover(cluster.rest(), "s1");
            long last = cluster.version();
            Await.until(SystemCluster.SOON, () -> "version " + last + " in " + versions, () -> versions.contains(last));
            AtomicInteger expected = new AtomicInteger((int) first.version());
            assertThat(versions).isNotEmpty().allMatch(version -> version == expected.incrementAndGet());
            for (String key : List.of("a", "b", "{user1}.cart")) {
                assertThat(slots.primaryOf(key).map(Node::id))
                        .contains(cluster.rest()
                                .get("/v1/keys/" + key.replace("{", "%7B").replace("}", "%7D"))
                                .path("primary")
                                .path("id")
                                .asText());
            }
        } finally {
            FreePorts.release(unusedPort);
        }
    }
}
