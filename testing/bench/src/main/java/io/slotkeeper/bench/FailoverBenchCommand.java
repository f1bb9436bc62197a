package io.slotkeeper.bench;

import io.slotkeeper.bench.cluster.BenchSetup;
import io.slotkeeper.bench.failover.FailoverBench;
import io.slotkeeper.commandline.DurationConverter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code slotkeeper bench failover}. */
@Command(
        name = "failover",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Measure the time from kill -9 of a primary to the first accepted write, for Slotkeeper, native Redis Cluster"
                        + " and the floor (the benchmark promotes the replica right after the kill). Exits with 1 if a cluster does not recover.")
final class FailoverBenchCommand implements Callable<Integer> {
    @Option(
            names = "--kills",
            paramLabel = "N",
            defaultValue = "20",
            converter = Bounded.Rounds.class,
            description = "Number of kills for Slotkeeper and for the floor. Default: ${DEFAULT-VALUE}.")
    int kills;

    @Option(
            names = "--native-timeouts",
            paramLabel = "MS",
            split = ",",
            defaultValue = "1000,15000",
            converter = Bounded.NodeTimeout.class,
            description = "cluster-node-timeout of the native clusters. Default: ${DEFAULT-VALUE}.")
    List<Integer> nativeTimeouts;

    @Option(
            names = "--native-kills",
            paramLabel = "N",
            converter = Bounded.Rounds.class,
            description =
                    "Number of kills for each native cluster. Default: 10, or 3 for a timeout of 5000 ms or more.")
    Integer nativeKills;

    @Option(
            names = "--rest",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            description = "How long Slotkeeper's cluster stays idle before the first kill. Default: no wait.")
    Duration rest = Duration.ZERO;

    @Mixin
    LoadOptions options;

    @Override
    public Integer call() {
        return options.output.measure((session, progress) -> {
            BenchSetup layout = options.layout();
            FailoverBench.Kills all =
                    FailoverBench.Kills.of(kills, nativeTimeouts, nativeKills == null ? 0 : nativeKills);
            return new FailoverBench(layout, options.load(), all, rest, progress)
                    .run(session, () -> options.startSlotkeeper(layout));
        });
    }
}
