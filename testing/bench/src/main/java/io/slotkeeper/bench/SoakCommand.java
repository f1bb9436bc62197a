package io.slotkeeper.bench;

import io.slotkeeper.bench.cluster.BenchSetup;
import io.slotkeeper.bench.cluster.ProcessesContender;
import io.slotkeeper.bench.soak.CpuLimits;
import io.slotkeeper.bench.soak.CpuStress;
import io.slotkeeper.bench.soak.SoakBench;
import io.slotkeeper.commandline.DurationConverter;
import java.time.Duration;
import java.util.OptionalDouble;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code slotkeeper bench soak}. */
@Command(
        name = "soak",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Run a cluster under load while other processes saturate all CPUs, and count failovers, killed servers and"
                        + " refused writes. Exits with 1 if any of these occurs, a map version is missed,"
                        + " or a write is lost.")
final class SoakCommand implements Callable<Integer> {
    private static final Duration MIN_DURATION = Duration.ofSeconds(1);
    private static final double MIN_CPU_SHARE = 0.01;

    @Spec
    CommandSpec spec;

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            defaultValue = "10m",
            converter = DurationConverter.class,
            description = "Duration of the run, at least 1s. Default: ${DEFAULT-VALUE}.")
    Duration time;

    @Option(
            names = "--burners",
            paramLabel = "N",
            converter = Bounded.Burners.class,
            description = "Number of busy-looping processes. Default: two per core.")
    Integer burners;

    @Option(
            names = "--cpu-limit",
            paramLabel = "SHARE",
            description =
                    "Limit the coordinator and each agent to this share of a core (0.01 to 1) from their start, like a"
                            + " container's CPU limit. Needs --mode processes, Linux, root and cgroups.")
    Double cpuLimit;

    @Mixin
    LoadOptions options;

    @Override
    public Integer call() {
        if (time.compareTo(MIN_DURATION) < 0) {
            throw new ParameterException(spec.commandLine(), "--for is " + time.toMillis() + " ms; use 1s or more.");
        }
        if (cpuLimit != null && !(cpuLimit >= MIN_CPU_SHARE && cpuLimit <= 1)) {
            throw new ParameterException(spec.commandLine(), "--cpu-limit is " + cpuLimit + "; use 0.01 to 1.");
        }
        if (cpuLimit != null && options.mode != LoadOptions.Mode.PROCESSES) {
            throw new ParameterException(
                    spec.commandLine(), "--cpu-limit needs processes to limit: add --mode processes.");
        }
        return options.output.measure((session, progress) -> {
            BenchSetup layout = options.layout().withHighPriority();
            int busy = burners == null ? 2 * Runtime.getRuntime().availableProcessors() : burners;
            OptionalDouble limit = cpuLimit == null ? OptionalDouble.empty() : OptionalDouble.of(cpuLimit);
            SoakBench soak = new SoakBench(options.load(), new CpuStress(time, busy, limit), progress);
            return cpuLimit == null
                    ? soak.run(session, () -> options.startSlotkeeper(layout))
                    : session.with(
                            () -> new CpuLimits(cpuLimit),
                            limits -> soak.run(session, () -> ProcessesContender.startLimited(layout, limits::limit)));
        });
    }
}
