package io.slotkeeper.cli.command;

import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.DurationConverter;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.procedures.drill.Drill;
import io.slotkeeper.procedures.drill.DrillReport;
import io.slotkeeper.procedures.drill.DrilledFault;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code slotkeeper drill}. */
@Command(
        name = "drill",
        description = "Injects faults into a healthy cluster one at a time, and reports the write outage and"
                + " data loss of each. Coordinators and agents must run with --allow-drills, as they do"
                + " in a quickstart.")
public final class DrillCommand extends ClientCommand {
    private static final List<DrilledFault> DEFAULT_FAULTS = List.of(
            DrilledFault.CRASH_PRIMARY,
            DrilledFault.HANG_PRIMARY,
            DrilledFault.CRASH_REPLICA,
            DrilledFault.HANG_REPLICA,
            DrilledFault.SWITCHOVER);

    @Parameters(
            paramLabel = "FAULT",
            arity = "0..*",
            description = {
                "crash-primary, crash-replica: kill -9 the Redis process;",
                "hang-primary, hang-replica: SIGSTOP it for --hang-for;",
                "switchover: planned switchover; kill-agent: kill the primary's agent;",
                "lose-writes: fail over to a paused replica, then restore the lost writes;",
                "hand-over-leader, kill-leader: change the leader of 3 or 5 coordinators.",
                "Default: crash-primary hang-primary crash-replica hang-replica switchover."
            })
    List<String> faults = List.of();

    @Option(
            names = {"--shard", "--group"},
            paramLabel = "SHARD",
            description = "Shard or group to drill. Default: the first one.")
    String shard;

    @Option(
            names = "--hang-for",
            paramLabel = "DURATION",
            defaultValue = "5s",
            converter = DurationConverter.class,
            description = "How long a hang lasts, 100ms to 60s. The process resumes even if its agent dies."
                    + " Default: ${DEFAULT-VALUE}.")
    Duration hangFor;

    @Option(
            names = "--bound",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            description = "Longest acceptable write outage. Default: 4s for hang-primary, otherwise 1s.")
    Duration bound;

    @Option(
            names = "--settle",
            paramLabel = "DURATION",
            defaultValue = "60s",
            converter = DurationConverter.class,
            description = "Timeout for the cluster to become healthy after a fault. Default: ${DEFAULT-VALUE}.")
    Duration settle;

    @Option(
            names = "--dry-run",
            fallbackValue = "true",
            description = "Only shows the plan and checks that each fault is allowed.")
    boolean dryRun;

    @Option(
            names = "--yes",
            fallbackValue = "true",
            description = "Skips the confirmation. Required without a terminal.")
    boolean yes;

    @Mixin
    RedisLoginOptions login;

    @Override
    void run() {
        checkedMillis("--hang-for", hangFor);
        require(bound == null || !bound.isZero(), "--bound is 0; it must be at least 1ms.");
        List<DrilledFault> chosen = faults.isEmpty()
                ? DEFAULT_FAULTS
                : faults.stream().map(this::parseFault).toList();
        Drill drill = new Drill(
                client,
                login.access(),
                chosen,
                shard == null ? "" : shard,
                hangFor,
                Optional.ofNullable(bound),
                settle);
        drill.check();
        printPlan(drill);
        if (!dryRun) {
            confirm();
            printReport(drill.run(terminal::message));
        }
    }

    /**
     * Parses a fault name by hand. If a converter rejected the first name, picocli would report an unmatched argument
     * without the reason.
     */
    private DrilledFault parseFault(String label) {
        return DrilledFault.of(label)
                .orElseThrow(() -> new ParameterException(
                        spec.commandLine(),
                        "'" + label + "' is not a fault: use "
                                + Arrays.stream(DrilledFault.values())
                                        .map(DrilledFault::label)
                                        .collect(Collectors.joining(", "))
                                + "."));
    }

    private void printPlan(Drill drill) {
        if (output.json()) {
            if (dryRun) {
                terminal.line(Json.write(Map.of("plan", drill.planJson())));
            }
            return;
        }
        terminal.line(
                dryRun ? "Would inject these faults, in this order:" : "Will inject these faults, in this order:");
        terminal.block(drill.plan().render(terminal.ansi()));
        terminal.line(drill.describeWriteLoad());
    }

    private void confirm() {
        if (yes) {
            return;
        }
        if (!isInteractive()) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "Nothing was done: there is no terminal to confirm on. Add --yes to inject these"
                            + " faults, or --dry-run to only list them.");
        }
        if (!confirms("These faults affect a running cluster. Type yes to continue:")) {
            throw CommandFailure.failed("Nothing was done.");
        }
    }

    private void printReport(DrillReport report) {
        if (output.json()) {
            terminal.line(Json.write(report.json()));
        } else {
            terminal.block(report.table().render(terminal.ansi()));
        }
        if (report.stopped().isPresent()) {
            throw report.stopped().get();
        }
        if (report.failure().isPresent()) {
            throw new CommandFailure(
                    ExitCode.BOUND_BROKEN, "Stopped: " + report.failure().get() + ".");
        }
        if (!output.json()) {
            terminal.line(terminal.paint(Style.GOOD, "All faults stayed within their bounds; the cluster is healthy."));
        }
    }
}
