package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.commandline.Terminal;
import java.time.Duration;
import java.util.Map;

/** What pause, resume and drain have in common: a request, and one sentence as the answer. */
abstract class MaintenanceCommand extends ClientCommand {
    /** Where it is posted. */
    abstract String path();

    /** Fields of the request. */
    abstract Map<String, Object> request();

    /** How long the coordinator may work on it. */
    Duration deadline() {
        return Duration.ZERO;
    }

    @Override
    final void run(CoordinatorClient client, Terminal terminal) {
        output.print(
                terminal,
                () -> client.post(path(), Json.write(request()), deadline().plus(ANSWER_SLACK)),
                MaintenanceCommand::printSentence);
    }

    private static void printSentence(Terminal terminal, JsonNode result) {
        terminal.line(terminal.paint(Style.GOOD, Json.text(result.path("text"))));
    }
}
