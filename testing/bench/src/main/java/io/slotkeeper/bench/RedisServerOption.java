package io.slotkeeper.bench;

import io.slotkeeper.bench.cluster.BenchSetup;
import io.slotkeeper.local.RedisBinary;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The {@code --redis-server} option, which selects the server binary. */
final class RedisServerOption {
    @Option(
            names = "--redis-server",
            paramLabel = "PATH",
            description = "Path of the redis-server binary. Default: the one on the PATH, or else the embedded one.")
    private Path redisServer;

    /** Returns the given binary, or else the best one available. */
    RedisBinary binary() {
        return redisServer == null ? RedisBinary.find() : RedisBinary.at(redisServer);
    }

    /** Returns the setup for clusters of this size that run the binary. */
    BenchSetup layout(int shards, int replicas) {
        return new BenchSetup(binary(), shards, replicas);
    }
}
