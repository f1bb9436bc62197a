package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.commandline.Terminal;
import java.time.Duration;
import java.util.Map;

/**
 * Base class of commands such as {@code pause}, {@code resume} and {@code drain}, which post one request and print a
 * one-sentence response.
 */
abstract class MaintenanceCommand extends ClientCommand {
    /** Returns the REST path to post to. */
    abstract String path();

    /** Returns the request body. */
    abstract Map<String, Object> request();

    /** Returns how long the coordinator may take to carry out the request. */
    Duration executionTimeout() {
        return Duration.ZERO;
    }

    @Override
    final void run(CoordinatorClient client, Terminal terminal) {
        output.print(
                terminal,
                () -> client.post(
                        path(), Json.write(request()), executionTimeout().plus(ELECTION_ALLOWANCE)),
                MaintenanceCommand::printSentence);
    }

    private static void printSentence(Terminal terminal, JsonNode result) {
        terminal.line(terminal.paint(Style.GOOD, Json.text(result.path("text"))));
    }
}
