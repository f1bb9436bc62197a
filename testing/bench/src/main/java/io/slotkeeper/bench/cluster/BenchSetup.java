package io.slotkeeper.bench.cluster;

import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisServerOptions;
import java.util.List;

/**
 * The setup that all systems under test share in one run.
 *
 * @param binary the redis-server binary
 * @param shards 1 or more
 * @param replicas per shard, 1 or more
 * @param highPriority whether coordinators and agents run with a raised priority; false when Slotkeeper is compared with
 *     other systems
 * @param standalone whether Slotkeeper manages each shard as a group of servers without cluster mode; only
 *     {@link GroupContender} supports this
 * @param tls whether agents and coordinators that run as separate processes use mutual TLS; the nodes never do
 * @param leaseMillis the {@code --lease} of coordinators that run as separate processes
 */
public record BenchSetup(
        RedisBinary binary,
        int shards,
        int replicas,
        boolean highPriority,
        boolean standalone,
        boolean tls,
        long leaseMillis) {
    /** Creates a setup with normal priority, which the other systems have too. */
    public BenchSetup(RedisBinary binary, int shards, int replicas) {
        this(binary, shards, replicas, false, false, false, ControlOptions.DEFAULT_LEASE_MILLIS);
    }

    /** Returns a copy in which coordinators and agents run with a raised priority, as the launcher starts them. */
    public BenchSetup withHighPriority() {
        return new BenchSetup(binary, shards, replicas, true, standalone, tls, leaseMillis);
    }

    /** Returns a copy in which Slotkeeper manages groups instead of a cluster. */
    public BenchSetup withoutClusterMode() {
        return new BenchSetup(binary, shards, replicas, highPriority, true, tls, leaseMillis);
    }

    /** Returns a copy in which agents and coordinators use mutual TLS. */
    public BenchSetup withTls() {
        return new BenchSetup(binary, shards, replicas, highPriority, standalone, true, leaseMillis);
    }

    /** Returns a copy with another lease setting. */
    public BenchSetup withLease(long other) {
        return new BenchSetup(binary, shards, replicas, highPriority, standalone, tls, other);
    }

    /** Returns the coordinators' flag for the lease. The default has none, so that the environment still applies. */
    List<String> leaseFlags() {
        return leaseMillis == ControlOptions.DEFAULT_LEASE_MILLIS
                ? List.of()
                : List.of("--lease=" + leaseMillis + "ms");
    }

    /** Returns the prefix for the command line of a coordinator or an agent. */
    List<String> commandPrefix() {
        return highPriority ? LauncherOptions.HIGH_PRIORITY : List.of();
    }

    /** Enables the {@code DEBUG} command, which is needed to compare a node's values. */
    public RedisServerOptions debuggable(RedisServerOptions options) {
        return options.withLine(binary.debugLine());
    }

    /** Returns the total number of nodes. */
    public int nodes() {
        return shards * (1 + replicas);
    }
}
