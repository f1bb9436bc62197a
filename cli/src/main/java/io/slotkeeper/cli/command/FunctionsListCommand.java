package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Terminal;
import picocli.CommandLine.Command;

/** {@code slotkeeper functions list}. */
@Command(name = "functions list", description = "Lists the libraries of functions that are declared for all shards.")
public final class FunctionsListCommand extends ClientCommand {
    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        output.print(terminal, () -> client.get(DeclareCommand.PATH), (screen, answer) -> {
            if (answer.path("functions").isEmpty()) {
                screen.line("No library is declared: each shard has those that somebody has loaded there.");
            }
            Json.elements(answer.path("functions"))
                    .forEach(library -> screen.line(Json.text(library.path("name")) + "  "
                            + Json.text(library.path("code")).length() + " signs"));
        });
    }
}
