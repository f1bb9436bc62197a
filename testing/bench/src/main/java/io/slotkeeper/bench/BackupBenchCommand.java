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
                "How fast a cluster is saved while clients read and write, beside redis-cli --rdb of each primary. The backup is restored into a cluster of another size, and every key is compared. Exit code 1 when one differs.")
final class BackupBenchCommand implements Callable<Integer> {
    @Option(
            names = "--keys",
            paramLabel = "N",
            defaultValue = "1000000",
            converter = Bounded.Keys.class,
            description = "Keys, of all types, 32 bytes to 64 KiB. Default: ${DEFAULT-VALUE}.")
    int keys;

    @Option(
            names = "--shards",
            paramLabel = "N",
            defaultValue = "3",
            converter = Bounded.Shards.class,
            description = "Shards of the cluster. Default: ${DEFAULT-VALUE}.")
    int shards;

    @Option(
            names = "--restored-shards",
            paramLabel = "N",
            defaultValue = "5",
            converter = Bounded.Shards.class,
            description = "Shards of the cluster that gets the backup. Default: ${DEFAULT-VALUE}.")
    int restoredShards;

    @Option(
            names = "--without-native",
            fallbackValue = "true",
            description = "Measures Slotkeeper only; there is no ratio then.")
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
