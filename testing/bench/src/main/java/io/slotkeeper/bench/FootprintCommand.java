package io.slotkeeper.bench;

import io.slotkeeper.bench.footprint.FootprintBench;
import io.slotkeeper.commandline.DurationConverter;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code slotkeeper bench footprint}. */
@Command(
        name = "footprint",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Measure the memory and CPU use of the agents and the coordinator, compared with idle Redis nodes. Linux only.")
final class FootprintCommand implements Callable<Integer> {
    @Option(
            names = "--shards",
            paramLabel = "N",
            defaultValue = "1",
            converter = Bounded.Shards.class,
            description = "Number of shards, with one replica each. Default: ${DEFAULT-VALUE}.")
    int shards;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "30",
            converter = Bounded.Seconds.class,
            description = "Duration of the measurement. Default: ${DEFAULT-VALUE}.")
    int seconds;

    @Option(
            names = "--rest",
            paramLabel = "DURATION",
            defaultValue = "5m",
            converter = DurationConverter.class,
            description = "How long the cluster stays idle before the measurement. Default: ${DEFAULT-VALUE}.")
    Duration rest;

    @Mixin
    RedisServerOption redis;

    @Mixin
    OutputOption output;

    @Override
    public Integer call() {
        return output.measure((session, progress) ->
                new FootprintBench(redis.layout(shards, 1), rest, Duration.ofSeconds(seconds), progress).run(session));
    }
}
