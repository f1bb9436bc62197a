package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Terminal;
import java.util.Map;
import picocli.CommandLine.Mixin;

/** Base class of commands that set or remove a managed ACL user, setting or function library on all nodes. */
abstract class DeclareCommand extends ClientCommand {
    static final String PATH = "/v1/declared";

    @Mixin
    GroupOption scope = new GroupOption();

    /** Returns the request body. */
    abstract Map<String, Object> request();

    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        declare(client, terminal, request());
    }

    final void declare(CoordinatorClient client, Terminal terminal, Map<String, Object> request) {
        output.print(
                terminal,
                () -> client.post(PATH, scope.body(request), ELECTION_ALLOWANCE),
                (screen, answer) -> screen.line(Json.text(answer.path("text"))));
    }
}
