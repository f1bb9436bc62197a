package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code slotkeeper functions list}. */
@Command(name = "functions list", description = "Lists the managed function libraries.")
public final class FunctionsListCommand extends ClientCommand {
    @Mixin
    GroupOption scope = new GroupOption();

    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        output.print(terminal, () -> client.get(scope.path(DeclareCommand.PATH)), (screen, answer) -> {
            if (answer.path("functions").isEmpty()) {
                screen.line("There are no managed function libraries. Each shard has only the libraries that were"
                        + " loaded on it.");
            }
            Json.elements(answer.path("functions"))
                    .forEach(library -> screen.line(Json.text(library.path("name")) + "  "
                            + Json.text(library.path("code")).length() + " characters"));
        });
    }
}
