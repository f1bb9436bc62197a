package io.slotkeeper.bench;

import io.slotkeeper.bench.fleet.FleetBench;
import io.slotkeeper.commandline.DurationConverter;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code slotkeeper bench fleet}. */
@Command(
        name = "fleet",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Measure many groups on three hosts, at rest and when a host is lost, compared with three Sentinels. Needs root on Linux.")
final class FleetCommand implements Callable<Integer> {
    @Option(
            names = "--groups",
            paramLabel = "N",
            defaultValue = "200",
            converter = Bounded.Groups.class,
            description = "Number of groups, with one replica each. Default: ${DEFAULT-VALUE}.")
    int groups;

    @Option(
            names = "--busy",
            paramLabel = "N",
            defaultValue = "200",
            converter = Bounded.Groups.class,
            description = "How many of them receive writes before the loss of the host. Default: ${DEFAULT-VALUE}.")
    int busy;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "20",
            converter = Bounded.Seconds.class,
            description =
                    "Duration of the CPU measurement, and of the writes before the loss. Default: ${DEFAULT-VALUE}.")
    int seconds;

    @Option(
            names = "--rest",
            paramLabel = "DURATION",
            defaultValue = "45s",
            converter = DurationConverter.class,
            description = "How long the groups stay idle before the measurement. Default: ${DEFAULT-VALUE}.")
    Duration rest;

    @Option(names = "--without-sentinel", description = "Measure only Slotkeeper.")
    boolean withoutSentinel;

    @Mixin
    RedisServerOption redis;

    @Mixin
    OutputOption output;

    @Override
    public Integer call() {
        return output.measure((session, progress) -> new FleetBench(
                        redis.layout(groups, 1).withoutClusterMode().withTls(),
                        Math.min(busy, groups),
                        rest,
                        Duration.ofSeconds(seconds),
                        progress)
                .run(session, !withoutSentinel));
    }
}
