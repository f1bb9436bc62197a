package io.slotkeeper.bench;

import io.slotkeeper.bench.cluster.BenchSetup;
import io.slotkeeper.bench.cluster.GroupContender;
import io.slotkeeper.bench.cluster.Site;
import io.slotkeeper.bench.cluster.SlotkeeperContender;
import io.slotkeeper.bench.failover.FailoverBench;
import io.slotkeeper.commandline.DurationConverter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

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

    @Option(
            names = "--coordinators",
            paramLabel = "N",
            defaultValue = "1",
            description = "Number of coordinators: 1, or 3 with --mode processes. Default: ${DEFAULT-VALUE}.")
    int coordinators;

    @Option(names = "--tls", description = "Use mutual TLS between agents and coordinators. Needs --mode processes.")
    boolean tls;

    @Spec
    private CommandSpec spec;

    @Mixin
    LoadOptions options;

    @Override
    public Integer call() {
        checkOptions();
        return options.output.measure((session, progress) -> {
            BenchSetup layout = tls ? options.layout().withTls() : options.layout();
            FailoverBench.Kills all =
                    FailoverBench.Kills.of(kills, nativeTimeouts, nativeKills == null ? 0 : nativeKills);
            return new FailoverBench(layout, options.load(), all, rest, progress)
                    .run(session, () -> startSlotkeeper(layout));
        });
    }

    private void checkOptions() {
        if (coordinators != 1 && coordinators != Site.CONTROL_HOSTS) {
            throw new ParameterException(spec.commandLine(), "--coordinators is " + coordinators + "; use 1 or 3.");
        }
        if ((tls || coordinators > 1) && options.mode != LoadOptions.Mode.PROCESSES) {
            throw new ParameterException(
                    spec.commandLine(), "--tls and --coordinators 3 need separate processes: add --mode processes.");
        }
    }

    private SlotkeeperContender startSlotkeeper(BenchSetup layout) {
        return coordinators == 1
                ? options.startSlotkeeper(layout)
                : GroupContender.start(layout, Site.loopback(layout));
    }
}
