package io.slotkeeper.bench.cluster;

import io.slotkeeper.testkit.NativeCluster;
import io.slotkeeper.testkit.RedisProbe;
import java.time.Duration;
import redis.clients.jedis.HostAndPort;

/**
 * The fastest failover possible on this machine. The benchmark itself promotes the replica right after the kill, over a
 * connection that is already open. There is no detection, consensus or log record, so the difference from this floor is
 * the cost of a control plane.
 */
public final class FloorContender extends NativeContender {
    // Long enough that Redis's own failover does not interfere.
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(15);

    private FloorContender(NativeCluster cluster, int shards) {
        super("floor", cluster, shards);
    }

    /** Starts the cluster. */
    public static FloorContender start(BenchSetup layout) {
        NativeCluster cluster = NativeCluster.start(layout.binary(), layout.shards(), layout.replicas(), NODE_TIMEOUT);
        return new FloorContender(cluster, layout.shards());
    }

    @Override
    public long kill(HostAndPort primary) {
        try (RedisProbe replica = new RedisProbe(replicaOf(primary))) {
            replica.command("PING");
            long killedAt = super.kill(primary);
            replica.command("CLUSTER", "FAILOVER", "TAKEOVER");
            return killedAt;
        }
    }
}
