package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Option;

/**
 * Base class of {@code adopt}, {@code observe} and {@code release}. Requests a change of management mode and waits
 * until it completes.
 */
abstract class ManagementModeCommand extends ClientCommand {
    private static final Duration COMPLETION_TIMEOUT = Duration.ofSeconds(60);
    private static final Set<String> TRANSITIONAL_PHASES = Set.of("taking-over", "handing-back", "waiting");

    private final String action;
    private final Set<String> targetPhases;

    @Option(
            names = "--dry-run",
            fallbackValue = "true",
            description = "Only shows what would be done, or what prevents it.")
    boolean dryRun;

    ManagementModeCommand(String action, Set<String> targetPhases) {
        this.action = action;
        this.targetPhases = targetPhases;
    }

    /** Sends the request. A cluster then changes its phase, whereas a group is adopted or observed immediately. */
    final void changeMode(CoordinatorClient client, Terminal terminal, Optional<String> group) {
        output.print(terminal, () -> sendRequest(client, group), ManagementModeCommand::printResponse);
        if (!dryRun) {
            JsonNode status = awaitCompletion(client);
            if (StatusView.isStandalone(status)) {
                return;
            }
            if (!targetPhases.contains(Json.text(status.path("phase")))) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "The cluster is now in phase " + Json.text(status.path("phase"))
                                + ". See `slotkeeper history` for the reason.");
            }
            if (!output.json()) {
                terminal.line(Json.text(status.path("text")));
            }
        }
    }

    private String sendRequest(CoordinatorClient client, Optional<String> group) {
        Map<String, Object> request = new LinkedHashMap<>();
        request.put("dryRun", dryRun);
        group.ifPresent(name -> request.put("group", name));
        return client.post("/v1/" + action, Json.write(request), ELECTION_ALLOWANCE);
    }

    private static void printResponse(Terminal terminal, JsonNode answer) {
        for (String line : Json.text(answer.path("text")).split("; ", -1)) {
            terminal.line(line);
        }
    }

    private static JsonNode awaitCompletion(CoordinatorClient client) {
        long deadline = System.nanoTime() + COMPLETION_TIMEOUT.toNanos();
        JsonNode status = Json.parse(client.get("/v1/status"));
        while (!StatusView.isStandalone(status)
                && TRANSITIONAL_PHASES.contains(Json.text(status.path("phase")))
                && System.nanoTime() < deadline) {
            sleepBeforePoll("Interrupted. The coordinators continue the change; see `slotkeeper status`.");
            status = Json.parse(client.get("/v1/status"));
        }
        return status;
    }
}
