package io.slotkeeper.cli.command;

import io.slotkeeper.admin.RestPaths;
import io.slotkeeper.commandline.DurationConverter;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code slotkeeper drain}. */
@Command(
        name = "drain",
        description = "Makes a node safe to stop: a primary is switched over without losing acknowledged"
                + " writes. The node is not promoted until it has restarted and is in sync.")
public final class DrainCommand extends MaintenanceCommand {
    @Parameters(paramLabel = "NODE", description = "Node ID or agent name.")
    String node;

    @Option(
            names = "--undo",
            fallbackValue = "true",
            description = "Makes the node eligible for promotion again without a restart.")
    boolean undo;

    @Option(names = "--dry-run", fallbackValue = "true", description = "Only checks whether the node can be drained.")
    boolean dryRun;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            defaultValue = "2s",
            converter = DurationConverter.class,
            description = "Longest write pause before the switchover is rolled back, 100ms to 60s."
                    + " Default: ${DEFAULT-VALUE}.")
    Duration timeout;

    @Override
    String path() {
        return "/v1/nodes/" + RestPaths.segment(node) + "/drain";
    }

    @Override
    Map<String, Object> request() {
        if (undo && dryRun) {
            throw new ParameterException(
                    spec.commandLine(), "--undo and --dry-run cannot be combined. Use only one of them.");
        }
        return undo
                ? Map.of("undo", true)
                : Map.of("timeoutMillis", checkedMillis("--timeout", timeout), "dryRun", dryRun);
    }

    @Override
    Duration executionTimeout() {
        return timeout;
    }
}
