package io.slotkeeper.bench.requests;

import io.slotkeeper.bench.cluster.BenchSetup;
import io.slotkeeper.bench.cluster.Disposable;
import io.slotkeeper.bench.cluster.GroupContender;
import io.slotkeeper.bench.cluster.NativeContender;
import io.slotkeeper.bench.cluster.SentinelGroup;
import io.slotkeeper.bench.cluster.Site;
import io.slotkeeper.bench.cluster.SlotOwner;
import io.slotkeeper.bench.cluster.StandaloneNodes;
import io.slotkeeper.client.Coordinators;
import io.slotkeeper.client.Resend;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.jedis.JedisAdapter;
import io.slotkeeper.client.jedis.JedisGroupAdapter;
import io.slotkeeper.testkit.RedisServer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.UnifiedJedis;

/**
 * A running system, and how an application connects to it with Jedis and its defaults.
 *
 * @param primary returns the primary that gets the requests
 * @param awaitHealthy waits until the system is ready for the next crash
 * @param client connects, and adds what must be closed afterwards to its argument
 */
record Deployment(
        List<RedisServer> servers,
        Supplier<HostAndPort> primary,
        Runnable awaitHealthy,
        Function<Consumer<Runnable>, UnifiedJedis> client,
        Runnable stop)
        implements Disposable {
    /** The rivals' failure detection is much faster than by default, as in a tuned deployment. */
    private static final Duration RIVAL_TIMEOUT = Duration.ofSeconds(1);

    /** Like Jedis's own cluster client, the adapters resend a write that may have run. */
    private static final RetryPolicy POLICY = RetryPolicy.DEFAULT.withResend(Resend.REPEATABLE);

    static Deployment slotkeeper(BenchSetup layout, Site site) {
        GroupContender ours = GroupContender.start(layout, site);
        Supplier<HostAndPort> primary = layout.standalone()
                ? () -> new StandaloneNodes(ours.addresses(), 1).primaryOf(0).orElseThrow()
                : () -> SlotOwner.of(0, ours.addresses()).primary();
        return new Deployment(
                ours.servers(),
                primary,
                ours::awaitHealthy,
                toClose -> {
                    SlotMapSubscription slots =
                            SlotMapSubscription.to(Coordinators.at(ours.client().coordinators()));
                    toClose.accept(slots::close);
                    return layout.standalone()
                            ? JedisGroupAdapter.following(slots, "s0")
                                    .withPolicy(POLICY)
                                    .build()
                            : JedisAdapter.following(slots, Set.copyOf(ours.addresses()))
                                    .withPolicy(POLICY)
                                    .builder()
                                    .build();
                },
                ours::close);
    }

    static Deployment redisCluster(BenchSetup layout, Site site) {
        NativeContender rival = NativeContender.start(layout, site, RIVAL_TIMEOUT);
        return new Deployment(
                rival.servers(),
                () -> SlotOwner.of(0, rival.addresses()).primary(),
                rival::awaitHealthy,
                toClose -> RedisClusterClient.builder()
                        .nodes(Set.copyOf(rival.addresses()))
                        .build(),
                rival::close);
    }

    static Deployment sentinel(BenchSetup layout, Site site) {
        SentinelGroup rival = SentinelGroup.start(layout, site, RIVAL_TIMEOUT);
        return new Deployment(
                rival.servers(),
                () -> rival.nodes().primaryOf(0).orElseThrow(),
                rival::awaitHealthy,
                toClose -> RedisSentinelClient.builder()
                        .masterName("s0")
                        .sentinels(rival.sentinelAddresses())
                        .build(),
                rival::close);
    }

    RedisServer currentPrimary() {
        HostAndPort address = primary.get();
        return servers.stream()
                .filter(server -> server.address().equals(address))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void close() {
        stop.run();
    }
}
