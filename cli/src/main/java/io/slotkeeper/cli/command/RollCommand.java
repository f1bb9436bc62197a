package io.slotkeeper.cli.command;

import io.slotkeeper.admin.Json;
import io.slotkeeper.cli.config.CountConverter;
import io.slotkeeper.commandline.DurationConverter;
import io.slotkeeper.commandline.StopSignal;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.procedures.roll.Roll;
import io.slotkeeper.procedures.roll.RollReport;
import io.slotkeeper.procedures.roll.RollSettings;
import io.slotkeeper.procedures.roll.RollSettings.Selection;
import io.slotkeeper.procedures.roll.RollSettings.Start;
import io.slotkeeper.procedures.roll.RollSettings.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code slotkeeper roll}. */
@Command(
        name = "roll",
        description = "Restarts or upgrades the nodes one at a time, replicas first. It drains a node, runs your"
                + " command, and waits until the new process is in sync. It stops at the first problem.")
public final class RollCommand extends ClientCommand {
    private static final Duration SETTLE = Duration.ofSeconds(30);
    private static final Duration STEADY = Duration.ofSeconds(1);
    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(1);

    @Option(
            names = "--exec",
            paramLabel = "COMMAND",
            description = "Shell command that restarts one node, such as 'ssh {host} sudo systemctl restart redis'."
                    + " Placeholders: {host}, {port}, {name}, {zone} and {shard}; also available as"
                    + " SLOTKEEPER_NODE_HOST and so on. Optional with --resume.")
    String command;

    @Option(
            names = {"--shard", "--group"},
            paramLabel = "SHARD",
            description = "Restarts only the nodes of these shards or groups, separated by commas.")
    String shard;

    @Option(names = "--zone", paramLabel = "ZONE", description = "Restarts only the nodes in this zone.")
    String zone;

    @Option(
            names = "--per-host",
            fallbackValue = "true",
            description = "Drains all nodes of a host together and runs the command once, as a reboot needs.")
    boolean perHost;

    @Option(
            names = "--parallel",
            paramLabel = "N",
            defaultValue = "1",
            converter = CountConverter.Shards.class,
            description =
                    "Restarts a node of up to this many shards or groups in each step. Their commands run one after another."
                            + " Default: ${DEFAULT-VALUE}.")
    int parallel;

    @Option(
            names = "--yes",
            fallbackValue = "true",
            description = "Does not ask on a terminal before a primary changes from Redis to Valkey, or back.")
    boolean yes;

    @Option(
            names = "--allow-downtime",
            fallbackValue = "true",
            description = "Also restarts primaries that no replica can replace. They lose what is not on disk.")
    boolean allowDowntime;

    @Option(
            names = "--resume",
            fallbackValue = "true",
            description = "Continues the previous roll, also with another command, and skips the nodes that are done.")
    boolean resume;

    @Option(
            names = "--start-over",
            fallbackValue = "true",
            description = "Abandons an unfinished roll, and restarts its nodes again.")
    boolean startOver;

    @Option(names = "--dry-run", fallbackValue = "true", description = "Only makes the checks and shows the order.")
    boolean dryRun;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            defaultValue = "10m",
            converter = DurationConverter.class,
            description = "Time for the command, and again for its node to be back in sync. Default: ${DEFAULT-VALUE}.")
    Duration timeout;

    @Option(
            names = "--restart-timeout",
            paramLabel = "DURATION",
            defaultValue = "30s",
            converter = DurationConverter.class,
            description = "How long the old process may keep running after the command. Default: ${DEFAULT-VALUE}.")
    Duration restartTimeout;

    @Option(
            names = "--switchover-timeout",
            paramLabel = "DURATION",
            defaultValue = "2s",
            converter = DurationConverter.class,
            description = "Longest write pause before a switchover is rolled back, 100ms to 60s."
                    + " Default: ${DEFAULT-VALUE}.")
    Duration switchoverTimeout;

    @Option(
            names = "--state-file",
            paramLabel = "FILE",
            description = "File for the progress. Default: one per cluster in ~/.local/state/slotkeeper.")
    Path stateFile;

    @Override
    void run() {
        RollSettings settings = settings();

        Roll roll = send(() -> new Roll(client, settings, terminal));
        RollReport report = dryRun ? roll.dryRun() : roll.run(StopSignal.listen());
        if (output.json()) {
            terminal.line(Json.write(report.json(dryRun)));
        } else if (!report.table().isEmpty()) {
            if (dryRun) {
                terminal.line("The pending nodes would restart in this order:");
            }
            terminal.block(report.table().render(terminal.ansi()));
        }
        if (report.failure().isPresent()) {
            throw report.failure().get();
        }
        if (!output.json() && !dryRun) {
            terminal.line(terminal.paint(Style.GOOD, "All selected nodes have restarted and are healthy."));
        }
    }

    private RollSettings settings() {
        require(command != null || resume, "--exec is missing. Give the command that restarts one node.");
        refuseCombination(resume && startOver, "--resume and --start-over");
        require(timeout.compareTo(MIN_TIMEOUT) >= 0, "--timeout must be at least 1s.");
        require(restartTimeout.compareTo(MIN_TIMEOUT) >= 0, "--restart-timeout must be at least 1s.");
        refuseCombination(parallel != 1 && perHost, "--parallel and --per-host");
        // An unset shell variable must not select all nodes.
        require(
                (shard == null || shard.matches("[^,]+(,[^,]+)*")) && !"".equals(zone),
                "--shard, --group and --zone must not be empty.");
        return new RollSettings(
                Optional.ofNullable(command),
                new Selection(shard == null ? "" : shard, zone == null ? "" : zone, perHost),
                resume ? Start.RESUME : startOver ? Start.OVER : Start.AUTOMATIC,
                allowDowntime,
                parallel,
                () -> yes || !isInteractive() || confirms("Type yes to continue."),
                new Timeouts(
                        timeout,
                        restartTimeout,
                        Duration.ofMillis(checkedMillis("--switchover-timeout", switchoverTimeout)),
                        Collections.min(List.of(SETTLE, timeout)),
                        STEADY),
                Optional.ofNullable(stateFile),
                environment.get());
    }
}
