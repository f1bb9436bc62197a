package io.slotkeeper.bench;

import io.slotkeeper.bench.cluster.BenchSetup;
import io.slotkeeper.bench.switchover.SwitchoverBench;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code slotkeeper bench switchover}. */
@Command(
        name = "switchover",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Measure how long a planned promotion blocks writes, for Slotkeeper's switchover and native CLUSTER FAILOVER."
                        + " Exits with 1 if a promotion fails or Slotkeeper loses an acknowledged write.")
final class SwitchoverBenchCommand implements Callable<Integer> {
    private static final int NATIVE_NEEDS_SHARDS = 3;

    @Spec
    CommandSpec spec;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "20",
            converter = Bounded.Rounds.class,
            description = "Number of switchovers in each cluster. Default: ${DEFAULT-VALUE}.")
    int rounds;

    @Option(
            names = "--native-timeout",
            paramLabel = "MS",
            defaultValue = "1000",
            converter = Bounded.NodeTimeout.class,
            description =
                    "cluster-node-timeout of the native cluster. For twice this time, its primaries refuse to vote for the same shard"
                            + " again. Default: ${DEFAULT-VALUE}.")
    int nativeTimeout;

    @Mixin
    LoadOptions options;

    @Override
    public Integer call() {
        if (options.shards < NATIVE_NEEDS_SHARDS) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--shards " + options.shards
                            + " is too few: CLUSTER FAILOVER of the native cluster needs the votes of "
                            + NATIVE_NEEDS_SHARDS + " primaries. Use " + NATIVE_NEEDS_SHARDS + " or more.");
        }
        return options.output.measure((session, progress) -> {
            BenchSetup layout = options.layout();
            return new SwitchoverBench(layout, options.load(), rounds, progress)
                    .run(session, () -> options.startSlotkeeper(layout), Duration.ofMillis(nativeTimeout));
        });
    }
}
