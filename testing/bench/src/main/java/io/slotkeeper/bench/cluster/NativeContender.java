package io.slotkeeper.bench.cluster;

import io.slotkeeper.testkit.ClusterView;
import io.slotkeeper.testkit.ListedNode;
import io.slotkeeper.testkit.NativeCluster;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.HostAndPort;

/** A plain Redis Cluster with its built-in failover. */
public class NativeContender implements OwnServers {
    private static final Duration HEAL_TIMEOUT = Duration.ofSeconds(90);
    private static final int SWITCH_ATTEMPTS = 5;
    private static final long SWITCH_NANOS = 6_000_000_000L;
    private static final long POLL_NANOS = 1_000_000;

    private final String name;
    private final NativeCluster cluster;
    private final ClusterHealth health;
    private final AtomicBoolean closed = new AtomicBoolean();

    NativeContender(String name, NativeCluster cluster, int shards) {
        this.name = name;
        this.cluster = cluster;
        this.health = new ClusterHealth(cluster.addresses(), shards);
    }

    /** Starts a cluster with this {@code cluster-node-timeout}. */
    public static NativeContender start(BenchSetup layout, Duration nodeTimeout) {
        return start(layout, Site.loopback(layout), nodeTimeout);
    }

    /** Starts a cluster on the hosts of a site, with each shard's primary and replica in different zones. */
    public static NativeContender start(BenchSetup layout, Site site, Duration nodeTimeout) {
        AtomicInteger next = new AtomicInteger();
        return new NativeContender(
                "native " + nodeTimeout.toMillis() + " ms",
                NativeCluster.start(
                        layout.binary(),
                        layout.shards(),
                        layout.replicas(),
                        nodeTimeout,
                        options -> site.place(options, next.getAndIncrement())),
                layout.shards());
    }

    @Override
    public List<RedisServer> servers() {
        return cluster.servers();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public List<HostAndPort> addresses() {
        return cluster.addresses();
    }

    /**
     * Retries {@code CLUSTER FAILOVER}. A replica gives up after 5 s without a majority of votes, and primaries refuse
     * to vote for a shard again within two node timeouts.
     */
    @Override
    public int switchOver(int slot) {
        HostAndPort replica = replicaOf(primaryOf(slot));
        try (RedisProbe probe = new RedisProbe(replica)) {
            for (int refused = 0; refused < SWITCH_ATTEMPTS; refused++) {
                probe.command("CLUSTER", "FAILOVER");
                if (becomesPrimary(probe)) {
                    return refused;
                }
            }
        }
        throw new BenchFailure(name + ": " + replica + " did not become primary by CLUSTER FAILOVER in "
                + SWITCH_ATTEMPTS + " attempts of " + SWITCH_NANOS / 1_000_000_000 + " s.");
    }

    private static boolean becomesPrimary(RedisProbe probe) {
        long deadline = System.nanoTime() + SWITCH_NANOS;
        while (!probe.role().primary()) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return true;
    }

    @Override
    public void awaitHealthy() {
        Polls.until(health::findProblem, name, HEAL_TIMEOUT);
    }

    @Override
    public void close() {
        if (!closed.getAndSet(true)) {
            cluster.close();
        }
    }

    private HostAndPort primaryOf(int slot) {
        return ClusterView.read(addresses())
                .primaryOf(slot)
                .orElseThrow(() -> new BenchFailure(name + ": no node is primary of slot " + slot + " now."));
    }

    /** Returns any replica of a running primary. */
    final HostAndPort replicaOf(HostAndPort primary) {
        try (RedisProbe probe = new RedisProbe(primary)) {
            String id = probe.nodeId();
            return probe.clusterNodes().stream()
                    .filter(node -> node.primaryId().filter(id::equals).isPresent())
                    .map(ListedNode::address)
                    .findFirst()
                    .orElseThrow(() -> new BenchFailure(name + ": " + primary + " has no replica."));
        }
    }
}
