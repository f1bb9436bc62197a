package io.slotkeeper.system;

import static io.slotkeeper.system.ClusterRestView.SOON;
import static io.slotkeeper.system.ConfirmingAdaptersFailoverIT.POLICY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.api.async.RedisAsyncCommands;
import io.lettuce.core.api.sync.RedisCommands;
import io.slotkeeper.client.Node;
import io.slotkeeper.client.Resend;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.UnconfirmedWriteException;
import io.slotkeeper.client.WriteConfirmer;
import io.slotkeeper.client.lettuce.FollowingGroupClient;
import io.slotkeeper.system.ConfirmingAdapter.Client;
import io.slotkeeper.testkit.RedisServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisSentinelPool;
import redis.clients.jedis.params.ClientKillParams;

/** Tests confirmed writes of the client libraries in a group, with a real coordinator and real agents. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConfirmingGroupAdaptersIT {
    private static final String GROUP = "mymaster";
    private static final int DATABASE = 3;
    private static final Duration BRIEFLY = Duration.ofMillis(100);

    /** Rejects the command as a node does during a failover, until the key {@code open} exists. */
    private static final String REJECTED_UNTIL_OPEN = """
            if redis.call('EXISTS', 'open') == 0 then
                redis.call('INCR', 'rejections')
                return redis.error_reply('TRYAGAIN closed')
            end
            return {redis.call('INCR', 'runs')}""";

    private SystemCluster cluster;
    private SlotMapSubscription slots;
    private RedisServer replica;
    private Jedis primary;

    @BeforeAll
    void start() {
        cluster = ConfirmingAdaptersFailoverIT.start(SystemOptions.ofGroups("confirming-group", List.of(GROUP), 1));
        slots = ConfirmingAdaptersFailoverIT.subscribe(cluster, GROUP, 1);
    }

    @AfterAll
    void stop() {
        slots.close();
        cluster.close();
    }

    @BeforeEach
    void findNodes() {
        cluster.awaitHealthy();
        replica = cluster.server(cluster.replicas(GROUP).get(0));
        Node node = slots.map().shard(GROUP).orElseThrow().primary().orElseThrow();
        primary = cluster.jedis(new HostAndPort(node.host(), node.port()));
        primary.select(DATABASE);
        primary.flushDB();
    }

    @AfterEach
    void disconnect() {
        primary.close();
    }

    @ParameterizedTest
    @EnumSource
    void everyKindOfWriteIsConfirmedInTheSelectedDatabase(ConfirmingAdapter adapter) {
        primary.lpush("jobs", "one");
        try (Client redis = connect(adapter, POLICY)) {
            assertThat(redis.incr("count")).isOne();
            assertThat(redis.pipeline("count", 10)).isEqualTo(11);
            assertThat(redis.transaction("count")).isEqualTo(13);
            assertThat(redis.blpop("jobs")).isEqualTo("one");
            assertThatThrownBy(() -> redis.setIfAbsent("count")).hasMessageContaining("WRONGTYPE");
        }
        assertThat(primary.get("count")).isEqualTo("13");
    }

    @ParameterizedTest
    @EnumSource
    void withAStoppedReplicaEveryOutcomeIsUnknown(ConfirmingAdapter adapter) {
        try (Client redis = connect(adapter, POLICY.withConfirmedWrites(BRIEFLY))) {
            Future<String> job = CompletableFuture.supplyAsync(() -> redis.blpop("jobs"));
            awaitCommand("blpop");
            replica.sigstop();

            primary.lpush("jobs", "one");
            assertUnknown(job);
            assertUnknown(() -> redis.incr("count"));
            assertUnknown(() -> redis.pipeline("count", 10));
            assertUnknown(() -> redis.transaction("count"));

            assertThat(redis.get("count")).as("each write has run once").isEqualTo("13");
        } finally {
            replica.sigcont();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aWriteIsNotResentAfterItsConnectionBroke(ConfirmingAdapter adapter) {
        try (Client redis = connect(adapter, POLICY.withResend(Resend.EVERYTHING))) {
            replica.sigstop();
            Future<Long> count = CompletableFuture.supplyAsync(() -> redis.incr("count"));

            disconnectClientOf("wait");

            assertUnknown(count);
            replica.sigcont();
            assertThat(redis.incr("count")).isEqualTo(2);
        } finally {
            replica.sigcont();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRejectedWriteIsRetried(ConfirmingAdapter adapter) {
        try (Client redis = connect(adapter, POLICY)) {
            Future<Void> write = CompletableFuture.runAsync(() -> redis.call("EVAL", REJECTED_UNTIL_OPEN, "0"));
            Await.until(SOON, () -> "a rejection", () -> primary.exists("rejections"));

            primary.set("open", "yes");

            assertThat(write).succeedsWithin(SOON);
            assertThat(primary.get("runs")).isEqualTo("1");
        }
    }

    @Test
    void aLettuceRetryStaysOutOfALaterTransaction() {
        try (FollowingGroupClient client = lettuce()) {
            RedisAsyncCommands<String, String> redis = client.connect().async();
            Future<List<Long>> write = redis.eval(REJECTED_UNTIL_OPEN, ScriptOutputType.MULTI);
            assertThat((Future<String>) redis.multi()).succeedsWithin(SOON);
            primary.set("open", "yes");
            long retries = client.retryCount();
            Await.until(SOON, () -> "more retries", () -> client.retryCount() > retries + 1);

            assertThat((Future<String>) redis.discard()).succeedsWithin(SOON);

            assertThat(write).succeedsWithin(SOON).isEqualTo(List.of(1L));
        }
    }

    @ParameterizedTest
    @EnumSource
    void anUnknownGroupIsRefused(ConfirmingAdapter adapter) {
        assertThatThrownBy(() -> adapter.connect(slots, "other", cluster.login(), POLICY.withRetryTimeout(BRIEFLY)))
                .hasMessageContainingAll("no group other", GROUP);
    }

    @ParameterizedTest
    @ValueSource(strings = {"watch", "multi"})
    void aLettuceTransactionDoesNotContinueOnAnotherConnection(String last) {
        try (FollowingGroupClient client = lettuce()) {
            RedisCommands<String, String> redis = client.connect().sync();
            redis.watch("count");
            if (last.equals("multi")) {
                redis.multi();
            }

            disconnectClientOf(last);

            if (last.equals("watch")) {
                redis.multi();
            }
            redis.incr("count");
            assertThatThrownBy(redis::exec).isInstanceOf(RedisException.class);
            assertThat(redis.get("count")).isNull();

            redis.multi();
            redis.incr("count");
            assertThat(redis.exec()).containsExactly(1L);
        }
    }

    @Test
    void noConfirmedWriteIsLost() throws InterruptedException {
        List<ConfirmedCounter> counters = new ArrayList<>();
        try {
            for (ConfirmingAdapter adapter : ConfirmingAdapter.values()) {
                counters.add(new ConfirmedCounter(adapter, connect(adapter, POLICY)));
            }
            counters.forEach(ConfirmedCounter::awaitProgress);

            Promote.bySwitchover(cluster.rest(), GROUP);
            counters.forEach(ConfirmedCounter::awaitProgress);
            cluster.awaitHealthy();
            awaitReplicaInSync();

            String former = cluster.primary(GROUP);
            cluster.server(former).kill9();
            Await.until(SOON, () -> "a failover", () -> !cluster.primary(GROUP).equals(former));
            cluster.heal();
            counters.forEach(ConfirmedCounter::awaitProgress);
        } finally {
            for (ConfirmedCounter counter : counters) {
                counter.stop();
            }
        }
        counters.forEach(ConfirmedCounter::assertNothingLost);
    }

    @Test
    @SuppressWarnings("deprecation") // This pool is the Sentinel client that lends its connections.
    void aSentinelClientConfirmsItsWrites() {
        try (JedisSentinelPool pool = new JedisSentinelPool(
                        GROUP,
                        Set.of(cluster.coordinators().topology("c1")),
                        cluster.login().jedisConfig().build(),
                        cluster.login().jedisConfig().build());
                Jedis jedis = pool.getResource()) {
            assertThat(push(WriteConfirmer.of(slots, SOON), jedis)).isOne();

            replica.sigstop();

            assertThatThrownBy(() -> push(WriteConfirmer.of(slots, BRIEFLY), jedis))
                    .isInstanceOf(UnconfirmedWriteException.class);
        } finally {
            replica.sigcont();
        }
    }

    /** The recipe in {@code docs/clients.md}. */
    private static long push(WriteConfirmer confirmer, Jedis jedis) {
        return confirmer.write(
                jedis.getConnection().getHostAndPort().toString(),
                "RPUSH",
                () -> jedis.rpush("jobs", "one"),
                (name, arguments) -> jedis.sendCommand(() -> name.getBytes(UTF_8), arguments));
    }

    private Client connect(ConfirmingAdapter adapter, RetryPolicy policy) {
        return adapter.connect(slots, GROUP, cluster.login().withDatabase(DATABASE), policy);
    }

    private FollowingGroupClient lettuce() {
        return FollowingGroupClient.create(
                slots,
                ClientSettings.lettuce(
                        RedisURI.Builder.redis(GROUP), cluster.login().withDatabase(DATABASE)),
                POLICY);
    }

    private void awaitReplicaInSync() {
        Await.until(
                SOON,
                () -> "a replica in sync in " + slots.map(),
                () -> slots.map()
                        .shard(GROUP)
                        .filter(group -> !group.inSync().isEmpty())
                        .isPresent());
    }

    /** Waits for a client of the test's database whose latest command has this name, and returns its ID. */
    private String awaitCommand(String command) {
        return Await.value(
                SOON,
                primary::clientList,
                () -> primary.clientList()
                        .lines()
                        .filter(line ->
                                line.contains(" db=" + DATABASE + " ") && line.contains(" cmd=" + command + " "))
                        .map(line -> line.substring("id=".length(), line.indexOf(' ')))
                        .findFirst());
    }

    private void disconnectClientOf(String command) {
        primary.clientKill(ClientKillParams.clientKillParams().id(awaitCommand(command)));
    }

    private static void assertUnknown(ThrowingCallable write) {
        assertThatThrownBy(write).matches(ConfirmingAdapter::isUnknownOutcome);
    }

    private static void assertUnknown(Future<?> write) {
        assertThat(write)
                .failsWithin(SOON)
                .withThrowableThat()
                .havingCause()
                .matches(ConfirmingAdapter::isUnknownOutcome);
    }
}
