package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.commandline.Terminal;
import picocli.CommandLine.Command;

/** {@code slotkeeper nodes}. */
@Command(
        name = "nodes",
        description = "Lists the nodes with their agent, role, process state, replication lag and last heartbeat.")
public final class NodesCommand extends ClientCommand {
    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        output.print(terminal, () -> client.get("/v1/nodes"), NodesView::print);
    }
}
