package io.slotkeeper.bench.cluster;

import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.local.RedisServerOptions;
import java.util.List;

/**
 * What every contender of one run is made of.
 *
 * @param binary redis-server
 * @param shards 1 or more
 * @param replicas per shard, 1 or more
 * @param precedence whether coordinators and agents go before other processes; not where they are compared with others
 */
public record BenchSetup(RedisBinary binary, int shards, int replicas, boolean precedence) {
    /** Nobody goes before others: rivals do not either. */
    public BenchSetup(RedisBinary binary, int shards, int replicas) {
        this(binary, shards, replicas, false);
    }

    /** Coordinators and agents go before other processes, as the launcher has it. */
    public BenchSetup withPrecedence() {
        return new BenchSetup(binary, shards, replicas, true);
    }

    /** What comes before the command of a coordinator or an agent. */
    List<String> enter() {
        return precedence ? LauncherOptions.PRECEDENCE : List.of();
    }

    /** What a node needs for its values to be compared: a debug command. */
    public RedisServerOptions debuggable(RedisServerOptions options) {
        return options.withLine(binary.debugLine());
    }

    /** How many nodes. */
    public int nodes() {
        return shards * (1 + replicas);
    }
}
