package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.DurationConverter;
import io.slotkeeper.commandline.Style;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that post one request for maintenance, and print a one-sentence response. */
public abstract class MaintenanceCommand extends ClientCommand {
    /** @param executionTimeout how long the coordinator may take to carry out the request */
    final void post(String path, ObjectNode request, Duration executionTimeout) {
        print(
                () -> client.post(path, request, executionTimeout.plus(ELECTION_ALLOWANCE)),
                result -> terminal.line(terminal.paint(Style.GOOD, Json.text(result.path("text")))));
    }

    @Command(
            name = "pause",
            description = "Pauses automatic failovers and repairs for maintenance. Leases are still renewed, and"
                    + " manual failover, switchover and drain still work.")
    public static final class PauseCommand extends MaintenanceCommand {
        @Option(
                names = {"--shard", "--group"},
                paramLabel = "SHARD",
                description = "Shard or group to pause. Default: all.")
        String shard;

        @Option(
                names = "--for",
                paramLabel = "DURATION",
                defaultValue = "10m",
                converter = DurationConverter.class,
                description = "Duration of the pause, 1s to 24h. Default: ${DEFAULT-VALUE}.")
        Duration duration;

        @Option(names = "--reason", paramLabel = "TEXT", description = "One line of text to show in the status.")
        String reason;

        @Override
        void run() {
            require(duration.toSeconds() >= 1, "--for is " + duration.toMillis() + " ms; it must be 1s to 24h.");
            ObjectNode request =
                    Json.object().put("forMillis", duration.toMillis()).put("shard", shard);
            post("/v1/pause", request.put("reason", "".equals(reason) ? null : reason), Duration.ZERO);
        }
    }

    @Command(name = "resume", description = "Ends a maintenance pause early.")
    public static final class ResumeCommand extends MaintenanceCommand {
        @Option(
                names = {"--shard", "--group"},
                paramLabel = "SHARD",
                description = "Ends the pause of this shard or group. Default: the cluster-wide pause.")
        String shard;

        @Override
        void run() {
            post("/v1/resume", Json.object().put("shard", shard), Duration.ZERO);
        }
    }

    @Command(
            name = "drain",
            description = "Makes a node safe to stop: a primary is switched over without losing acknowledged"
                    + " writes. The node is not promoted until it has restarted and is in sync.")
    public static final class DrainCommand extends MaintenanceCommand {
        @Parameters(paramLabel = "NODE", description = "Node ID or agent name.")
        String node;

        @Option(
                names = "--undo",
                fallbackValue = "true",
                description = "Makes the node eligible for promotion again without a restart.")
        boolean undo;

        @Option(
                names = "--dry-run",
                fallbackValue = "true",
                description = "Only checks whether the node can be drained.")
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
        void run() {
            refuseCombination(undo && dryRun, "--undo and --dry-run");
            ObjectNode request = undo
                    ? Json.object().put("undo", true)
                    : Json.object()
                            .put("timeoutMillis", checkedMillis("--timeout", timeout))
                            .put("dryRun", dryRun);
            post("/v1/nodes/" + CoordinatorClient.segment(node) + "/drain", request, timeout);
        }
    }

    @Command(
            name = "reassign",
            description = "Assigns the slots of a shard that has lost all its nodes to the other shards, without"
                    + " the keys. Refused while a node that may hold the keys is available.")
    public static final class ReassignCommand extends MaintenanceCommand {
        @Parameters(paramLabel = "SHARD", description = "Shard ID, such as s1.")
        String shard;

        @Option(
                names = "--dry-run",
                fallbackValue = "true",
                description = "Only shows which shards would get the slots.")
        boolean dryRun;

        @Override
        void run() {
            ObjectNode request = Json.object().put("dryRun", dryRun);
            post("/v1/shards/" + CoordinatorClient.segment(shard) + "/reassign", request, Duration.ZERO);
        }
    }
}
