package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Terminal;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code slotkeeper coordinator add}. */
@Command(
        name = "coordinator add",
        description =
                "Adds a coordinator to the running Raft group, or updates the address of a coordinator that has moved.")
public final class CoordinatorAddCommand extends ClientCommand {
    /** Leaves time for the new coordinator to catch up with the Raft log. */
    static final Duration TIMEOUT = Duration.ofSeconds(45);

    @Parameters(
            paramLabel = "ID=HOST:PORT",
            description = "The coordinator's --id and Raft address. The coordinator must already be running.")
    String coordinator;

    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        int separator = coordinator.indexOf('=');
        if (separator < 1) {
            throw new ParameterException(
                    spec.commandLine(), "'" + coordinator + "' is not a valid coordinator: use ID=HOST:PORT.");
        }
        String id = coordinator.substring(0, separator).strip();
        String address = coordinator.substring(separator + 1).strip();
        String request = Json.write(Map.of("id", id, "address", address));
        output.print(
                terminal,
                () -> client.post("/v1/coordinators", request, TIMEOUT),
                (to, answer) -> to.line(Json.text(answer.path("text"))));
    }
}
