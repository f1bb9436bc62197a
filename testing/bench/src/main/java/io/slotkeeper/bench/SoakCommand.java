package io.slotkeeper.bench;

import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.bench.cluster.BenchSetup;
import io.slotkeeper.bench.cluster.GroupContender;
import io.slotkeeper.bench.cluster.ProcessesContender;
import io.slotkeeper.bench.cluster.Site;
import io.slotkeeper.bench.soak.CpuLimits;
import io.slotkeeper.bench.soak.CpuStress;
import io.slotkeeper.bench.soak.SoakBench;
import io.slotkeeper.bench.soak.SoakOutcome;
import io.slotkeeper.commandline.DurationConverter;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.testkit.net.Impairment;
import io.slotkeeper.testkit.net.NetworkException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Supplier;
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

    @Option(
            names = "--lease",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            description = "The coordinators' --lease. The run begins when the leases have settled at this value. Needs"
                    + " --mode processes, --delay or --loss. Default: 150ms.")
    Duration lease;

    @Option(
            names = "--delay",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            description = "Delay of every packet between two hosts, 0 to 1s. With --delay or --loss, three coordinators"
                    + " and each node run on their own hosts with normal priority, whatever --mode is. Needs Linux, root"
                    + " and iproute2.")
    Duration delay;

    @Option(
            names = "--loss",
            paramLabel = "PERCENT",
            description = "Share of the packets between two hosts that are lost, 0 to 50; see --delay.")
    Double loss;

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
        long leaseMillis = checked(this::leaseMillis);
        Optional<Impairment> impairment = checked(this::impairment);
        if (lease != null && options.mode != LoadOptions.Mode.PROCESSES && impairment.isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(), "Quickstart has no --lease setting: add --mode processes.");
        }
        if (cpuLimit != null && impairment.isPresent()) {
            throw new ParameterException(spec.commandLine(), "--cpu-limit cannot be combined with --delay or --loss.");
        }
        return options.output.measure(
                (session, progress) -> run(session, options.layout().withLease(leaseMillis), impairment, progress));
    }

    private long leaseMillis() {
        ControlOptions defaults = ControlOptions.of(new ClusterSettings(1, 1));
        return (lease == null ? defaults : defaults.withLeaseMillis(lease.toMillis())).leaseMillis();
    }

    private Optional<Impairment> impairment() {
        return delay == null && loss == null
                ? Optional.empty()
                : Optional.of(new Impairment(delay == null ? Duration.ZERO : delay, loss == null ? 0 : loss));
    }

    private <T> T checked(Supplier<T> value) {
        try {
            return value.get();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        }
    }

    private SoakOutcome run(
            BenchSession session, BenchSetup layout, Optional<Impairment> impairment, Consumer<String> progress) {
        int busy = burners == null ? 2 * Runtime.getRuntime().availableProcessors() : burners;
        OptionalDouble limit = cpuLimit == null ? OptionalDouble.empty() : OptionalDouble.of(cpuLimit);
        Optional<Long> settleAt = Optional.ofNullable(lease).map(given -> layout.leaseMillis());
        SoakBench soak = new SoakBench(options.load(), new CpuStress(time, busy, limit), settleAt, progress);
        if (impairment.isPresent()) {
            progress.accept("creating hosts with " + impairment.get());
            return session.with(
                    () -> hosts(layout, impairment),
                    site -> soak.run(session, () -> GroupContender.start(layout, site)));
        }
        BenchSetup raised = layout.withHighPriority();
        return cpuLimit == null
                ? soak.run(session, () -> options.startSlotkeeper(raised))
                : session.with(
                        () -> new CpuLimits(cpuLimit),
                        limits -> soak.run(session, () -> ProcessesContender.startLimited(raised, limits::limit)));
    }

    private static Site hosts(BenchSetup layout, Optional<Impairment> impairment) {
        try {
            return Site.ofHosts(layout, impairment);
        } catch (NetworkException e) {
            throw new BenchFailure(e.getMessage(), e);
        }
    }
}
