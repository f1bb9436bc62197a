package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code slotkeeper users list}. */
@Command(name = "users list", description = "Lists the managed ACL users, without their passwords.")
public final class UsersListCommand extends ClientCommand {
    @Mixin
    GroupOption scope = new GroupOption();

    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        output.print(terminal, () -> client.get(scope.path(DeclareCommand.PATH)), (screen, answer) -> {
            if (answer.path("users").isEmpty()) {
                screen.line("There are no managed users. Each node uses its own ACL users.");
            }
            Json.elements(answer.path("users"))
                    .forEach(user -> screen.line(Json.text(user.path("name")) + "  " + Json.text(user.path("rules"))
                            + "  (" + Units.count(user.path("passwords").asLong(), "password") + ")"));
        });
    }
}
