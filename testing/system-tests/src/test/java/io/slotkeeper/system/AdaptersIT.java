package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.api.async.RedisAdvancedClusterAsyncCommands;
import io.slotkeeper.client.Coordinators;
import io.slotkeeper.client.Resend;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.jedis.JedisAdapter;
import io.slotkeeper.client.jedis.OutcomeUnknownException;
import io.slotkeeper.client.jedis.ShardedSubscription;
import io.slotkeeper.client.lettuce.FollowingClusterClient;
import io.slotkeeper.client.vertx.FollowingRedis;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.Login;
import io.slotkeeper.testkit.NativeCluster;
import io.slotkeeper.testkit.RedisProbe;
import io.vertx.core.Vertx;
import io.vertx.redis.client.RedisAPI;
import io.vertx.redis.client.RedisOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPool;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.JedisShardedPubSub;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Tests how the adapters route commands and subscriptions to nodes. */
class AdaptersIT extends SingleShardAdapterFixture {
    @Test
    void jedisRetriesAKeylessCommandOnlyIfThePolicyAllowsIt() {
        try (RedisClusterClient retryingReads = jedis(slots, Resend.READS);
                RedisClusterClient retryingAll = jedis(slots, Resend.EVERYTHING)) {
            breakConnectionOf(retryingReads);
            assertThatThrownBy(() -> retryingReads.publish("news", "once")).isInstanceOf(OutcomeUnknownException.class);

            breakConnectionOf(retryingReads);
            assertThat(retryingReads.ping()).isEqualTo("PONG");

            breakConnectionOf(retryingAll);
            assertThat(retryingAll.publish("news", "at least once")).isZero();
        }
    }

    /** Kills the client's connection. The client notices only after it has sent its next command. */
    private void breakConnectionOf(RedisClusterClient client) {
        client.get("k");
        try (RedisProbe node = new RedisProbe(primary.address())) {
            node.command("CLIENT", "KILL", "TYPE", "normal");
        }
    }

    @Test
    void jedisClosesThePoolOfARemovedNodeAndOpensANewOneWhenItReturns() {
        try (RedisClusterClient redis = jedis(slots, Resend.READS)) {
            String address = replica.address().toString();
            ConnectionPool left = redis.getClusterNodes().get(address);
            ConnectionPool staying =
                    redis.getClusterNodes().get(primary.address().toString());

            coordinator.skipTo(nodeJson(primary));
            Await.until(
                    TIMEOUT,
                    () -> "a map without the replica",
                    () -> slots.map().nodes().count() == 1);
            coordinator.skipTo(nodeJson(primary));

            Await.asserted(TIMEOUT, () -> assertThat(left.isClosed()).isTrue());
            assertThatThrownBy(left::getResource).isInstanceOf(JedisConnectionException.class);
            assertThat(staying.isClosed()).isFalse();

            coordinator.skipTo(nodeJson(primary), nodeJson(replica));
            Await.until(
                    TIMEOUT,
                    () -> "the replica's return",
                    () -> redis.getClusterNodes().containsKey(address));
            try (Connection again = redis.getClusterNodes().get(address).getResource()) {
                assertThat(again.ping()).isTrue();
            }
        }
    }

    @Test
    void jedisLearnsFromARedirectionWhileNoMapIsPushed() {
        try (SlotMapSubscription outside = SlotMapSubscription.to(
                        Coordinators.at(coordinator.address()).withOutsideAddresses());
                RedisClusterClient redis = jedis(outside, Resend.READS)) {
            stopCoordinator(coordinator, outside);
            promoteReplica();
            cluster.awaitHealthy(TIMEOUT);

            redis.set("k", "redirected");

            try (Connection next = redis.getConnectionFromSlot(0)) {
                assertThat(next.getHostAndPort()).isEqualTo(new HostAndPort("localhost", replica.port()));
            }
        }
    }

    @Test
    void aJedisShardChannelFindsItsSlotWhileNoMapIsPushed() {
        assumeShardChannels();
        CompletableFuture<String> subscribed = new CompletableFuture<>();
        JedisShardedPubSub listener = new JedisShardedPubSub() {
            @Override
            public void onSSubscribe(String channel, int count) {
                subscribed.complete(channel);
                sunsubscribe();
            }
        };
        String moved = HashTags.forSlot(NativeCluster.SLOTS - 1);
        // The last published slot map assigns all slots to the first of two primaries.
        try (NativeCluster two = NativeCluster.start(RedisBinary.find(), 2, 0, Duration.ofMinutes(1));
                ScriptedCoordinator former = new ScriptedCoordinator(nodeJson(two.primaryOf(0)));
                SlotMapSubscription old = SlotMapSubscription.to(Coordinators.at(former.address()));
                RedisClusterClient redis = JedisAdapter.following(old, Set.copyOf(two.addresses()))
                        .builder()
                        .build()) {
            stopCoordinator(former, old);

            Future<?> listening =
                    CompletableFuture.runAsync(() -> ShardedSubscription.follow(old, redis, listener, moved));

            assertThat(subscribed).succeedsWithin(TIMEOUT).isEqualTo(moved);
            assertThat(listening).succeedsWithin(TIMEOUT);
        }
    }

    @Test
    void aJedisListenerThatThrowsLeavesNoSubscribedConnectionInThePool() {
        assumeShardChannels();
        JedisShardedPubSub listener = new JedisShardedPubSub() {
            @Override
            public void onSSubscribe(String channel, int count) {
                throw new IllegalStateException("thrown by the application");
            }
        };
        try (RedisClusterClient redis = jedis(slots, Resend.READS)) {
            redis.set("k", "its own");
            assertThatThrownBy(() -> ShardedSubscription.follow(slots, redis, listener, "news"))
                    .hasMessage("thrown by the application");
            run(primary, "SPUBLISH", "news", "no value");

            assertThat(redis.get("k")).isEqualTo("its own");
        }
    }

    @Test
    void jedisSubscribesAtAPrimaryOfThePushedMap() {
        CompletableFuture<Object> receivers = new CompletableFuture<>();
        JedisPubSub listener = new JedisPubSub() {
            @Override
            public void onSubscribe(String channel, int count) {
                receivers.complete(run(replica, "PUBLISH", channel, "who is here?"));
                unsubscribe();
            }
        };
        try (RedisClusterClient redis = jedis(slots, Resend.READS)) {
            switchOver();

            redis.subscribe(listener, "news");

            assertThat(receivers).isCompletedWithValue(1L);
        }
    }

    /** Stops the coordinator after the subscription has received its slot map. */
    private static void stopCoordinator(ScriptedCoordinator lost, SlotMapSubscription subscription) {
        Await.until(TIMEOUT, () -> "a map", subscription::live);
        lost.close();
        Await.until(TIMEOUT, () -> "the end of the stream", () -> !subscription.live());
    }

    @Test
    void commandsLeaveAFrozenPrimaryEvenIfItsFailoverEventWasMissed() {
        Vertx vertx = Vertx.vertx();
        try (FollowingClusterClient client = FollowingClusterClient.create(
                slots, List.of(RedisURI.create("redis://" + primary.address())), RetryPolicy.DEFAULT)) {
            RedisAdvancedClusterAsyncCommands<String, String> lettuce =
                    client.connect().async();
            RedisAPI redis = RedisAPI.api(FollowingRedis.create(
                    vertx,
                    slots,
                    new RedisOptions().setConnectionString("redis://" + primary.address()),
                    RetryPolicy.DEFAULT));
            Supplier<List<Future<?>>> read = () ->
                    List.of(lettuce.get("k"), redis.get("k").toCompletionStage().toCompletableFuture());
            assertThat(read.get()).allSatisfy(answer -> assertThat(answer).succeedsWithin(TIMEOUT));

            List<Future<?>> answers = new ArrayList<>();
            replaceFrozenPrimary(
                    () -> answers.addAll(read.get()),
                    () -> assertThat(answers)
                            .allSatisfy(answer -> assertThat(answer).succeedsWithin(TIMEOUT)));
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }

    @Test
    void shardChannelsLeaveAFrozenPrimaryEvenIfItsFailoverEventWasMissed() {
        assumeShardChannels();
        try (ShardChannel channel =
                ShardChannel.open(coordinator.address(), List.of(primary.address()), Login.NONE, "news")) {
            channel.awaitMessages("at first");
            replaceFrozenPrimary(() -> {}, () -> channel.awaitMessages("from the successor"));
            channel.assertUnsubscribes();
        }
    }

    /**
     * Freezes the primary and replaces it. {@code before} runs before the promotion, and {@code after} runs once the
     * new slot map is published. The old primary is frozen during both.
     */
    private void replaceFrozenPrimary(Runnable before, Runnable after) {
        String former = nodeJson(primary);
        primary.sigstop();
        try {
            before.run();
            promoteReplica();
            coordinator.skipTo(nodeJson(replica), former);
            after.run();
        } finally {
            primary.sigcont();
        }
    }
}
