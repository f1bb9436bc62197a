package io.slotkeeper.bench;

import io.slotkeeper.bench.transfer.BackupBench;
import io.slotkeeper.local.RedisBinary;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code slotkeeper bench backup}. */
@Command(
        name = "backup",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Measure how fast a cluster is backed up under load, compared with redis-cli --rdb of each primary. The backup is then restored into a cluster of a different size, compared with redis-cli --pipe, and every key is compared. Exits with 1 if a key differs.")
final class BackupBenchCommand implements Callable<Integer> {
    @Option(
            names = "--keys",
            paramLabel = "N",
            defaultValue = "1000000",
            converter = Bounded.Keys.class,
            description = "Number of keys, of all types and from 32 bytes to 64 KiB. Default: ${DEFAULT-VALUE}.")
    int keys;

    @Option(
            names = "--shards",
            paramLabel = "N",
            defaultValue = "3",
            converter = Bounded.Shards.class,
            description = "Number of shards. Default: ${DEFAULT-VALUE}.")
    int shards;

    @Option(
            names = "--restored-shards",
            paramLabel = "N",
            defaultValue = "5",
            converter = Bounded.Shards.class,
            description =
                    "Number of shards in the cluster that the backup is restored into. Default: ${DEFAULT-VALUE}.")
    int restoredShards;

    @Option(
            names = "--without-native",
            fallbackValue = "true",
            description = "Measure only Slotkeeper, and print no ratio.")
    boolean withoutNative;

    @Mixin
    RedisServerOption redis;

    @Mixin
    OutputOption output;

    @Override
    public Integer call() {
        return output.measure((session, progress) -> {
            Optional<Path> redisCli = withoutNative ? Optional.empty() : RedisBinary.onPath("redis-cli");
            return new BackupBench(redis.layout(shards, 1), restoredShards, keys, progress).run(session, redisCli);
        });
    }
}
