package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code slotkeeper settings list}. */
@Command(name = "settings list", description = "Lists the managed Redis settings.")
public final class SettingsListCommand extends ClientCommand {
    @Mixin
    GroupOption scope = new GroupOption();

    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        output.print(terminal, () -> client.get(scope.path(DeclareCommand.PATH)), (screen, answer) -> {
            if (answer.path("settings").isEmpty()) {
                screen.line("There are no managed settings. Each node uses its own configuration.");
            }
            Json.elements(answer.path("settings"))
                    .forEach(setting ->
                            screen.line(Json.text(setting.path("name")) + " " + Json.text(setting.path("value"))));
        });
    }
}
