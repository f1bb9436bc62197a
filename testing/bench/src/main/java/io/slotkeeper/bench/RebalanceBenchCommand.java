package io.slotkeeper.bench;

import io.slotkeeper.bench.rebalance.RebalanceBench;
import io.slotkeeper.commandline.DurationConverter;
import io.slotkeeper.local.RedisBinary;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code slotkeeper bench rebalance}. */
@Command(
        name = "rebalance",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Measure how fast a shard is added while clients read, write and verify every reply. Compares Slotkeeper with"
                        + " redis-cli --cluster rebalance, with its defaults and with --cluster-pipeline 100, and with the servers' own slot migration. All keys are"
                        + " compared before and after. Exits with 1 if a key differs, or if a client of Slotkeeper's cluster gets a wrong reply.")
final class RebalanceBenchCommand implements Callable<Integer> {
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
            description = "Number of shards before one is added. redis-cli needs 3. Default: ${DEFAULT-VALUE}.")
    int shards;

    @Option(
            names = "--replicas",
            paramLabel = "N",
            defaultValue = "1",
            converter = Bounded.Replicas.class,
            description = "Replicas per shard, 1 to 5. Default: ${DEFAULT-VALUE}.")
    int replicas;

    @Option(
            names = "--clients",
            paramLabel = "N",
            defaultValue = "4",
            converter = Bounded.Writers.class,
            description = "Number of clients that read, write and verify. Default: ${DEFAULT-VALUE}.")
    int clients;

    @Option(
            names = "--pause",
            paramLabel = "DURATION",
            defaultValue = "1ms",
            converter = DurationConverter.class,
            description = "Pause of a client after each reply. Default: ${DEFAULT-VALUE}.")
    Duration pause;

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
            if (redisCli.isEmpty() && !withoutNative) {
                progress.accept("There is no redis-cli on the PATH: only Slotkeeper is measured.");
            }
            return new RebalanceBench(redis.layout(shards, replicas), keys, clients, pause, progress)
                    .run(session, redisCli);
        });
    }
}
