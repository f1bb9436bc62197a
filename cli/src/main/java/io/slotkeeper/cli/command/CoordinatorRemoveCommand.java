package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.admin.RestPaths;
import io.slotkeeper.commandline.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code slotkeeper coordinator remove}. */
@Command(
        name = "coordinator remove",
        description = "Removes a coordinator from the running Raft group. The removed coordinator exits.")
public final class CoordinatorRemoveCommand extends ClientCommand {
    @Parameters(paramLabel = "ID", description = "The coordinator's --id.")
    String coordinator;

    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        output.print(
                terminal,
                () -> client.delete(
                        "/v1/coordinators/" + RestPaths.segment(coordinator), CoordinatorAddCommand.TIMEOUT),
                (to, answer) -> to.line(Json.text(answer.path("text"))));
    }
}
