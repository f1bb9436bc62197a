package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.Table;
import io.slotkeeper.commandline.Terminal;
import picocli.CommandLine.Command;

/** {@code slotkeeper coordinator list}. */
@Command(
        name = "coordinator list",
        description = "Lists the coordinators in the Raft group, and those waiting to be added.")
public final class CoordinatorListCommand extends ClientCommand {
    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        output.print(terminal, () -> client.get("/v1/coordinators"), CoordinatorListCommand::print);
    }

    private static void print(Terminal terminal, JsonNode answer) {
        Table table = new Table("COORDINATOR", "ADDRESS", "ROLE");
        Json.elements(answer.path("coordinators"))
                .forEach(coordinator -> table.row(
                        Cell.of(Json.text(coordinator.path("id"))),
                        Cell.of(Json.text(coordinator.path("address"))),
                        Cell.of(role(coordinator))));
        terminal.block(table.render(terminal.ansi()));
    }

    private static String role(JsonNode coordinator) {
        if (!coordinator.path("present").asBoolean(true)) {
            return "unreachable";
        }
        if (coordinator.path("leads").asBoolean()) {
            return "leads";
        }
        return coordinator.path("votes").asBoolean() ? "votes" : "waits to be added";
    }
}
