package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Option;

/**
 * Base class of {@code adopt}, {@code observe} and {@code release}. Requests a change of management mode and waits
 * until it completes.
 */
abstract class CustodyCommand extends ClientCommand {
    private static final Duration END_TIMEOUT = Duration.ofSeconds(60);
    private static final Set<String> ON_THE_WAY = Set.of("taking-over", "handing-back", "waiting");

    private final String wish;
    private final Set<String> reached;

    @Option(
            names = "--dry-run",
            fallbackValue = "true",
            description = "Only shows what would be done, or what prevents it.")
    boolean dryRun;

    CustodyCommand(String wish, Set<String> reached) {
        this.wish = wish;
        this.reached = reached;
    }

    @Override
    final void run(CoordinatorClient client, Terminal terminal) {
        output.print(terminal, () -> ask(client), CustodyCommand::printAnswer);
        if (!dryRun) {
            JsonNode status = awaitEnd(client);
            if (!reached.contains(Json.text(status.path("phase")))) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "The cluster is now in phase " + Json.text(status.path("phase")) + ". See `slotkeeper history` for the reason.");
            }
            if (!output.json()) {
                terminal.line(Json.text(status.path("text")));
            }
        }
    }

    private String ask(CoordinatorClient client) {
        return client.post("/v1/" + wish, Json.write(Map.of("dryRun", dryRun)), ANSWER_SLACK);
    }

    private static void printAnswer(Terminal terminal, JsonNode answer) {
        for (String line : Json.text(answer.path("text")).split("; ", -1)) {
            terminal.line(line);
        }
    }

    private static JsonNode awaitEnd(CoordinatorClient client) {
        long deadline = System.nanoTime() + END_TIMEOUT.toNanos();
        JsonNode status = Json.parse(client.get("/v1/status"));
        while (ON_THE_WAY.contains(Json.text(status.path("phase"))) && System.nanoTime() < deadline) {
            pause("Interrupted. The coordinators continue the change; see `slotkeeper status`.");
            status = Json.parse(client.get("/v1/status"));
        }
        return status;
    }
}
