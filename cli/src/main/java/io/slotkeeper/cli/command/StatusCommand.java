package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.commandline.Terminal;
import picocli.CommandLine.Command;

/** {@code slotkeeper status}. */
@Command(
        name = "status",
        description = "Shows cluster health: phase, leader, slot map version, and each shard with its findings.")
public final class StatusCommand extends ClientCommand {
    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        output.print(terminal, () -> client.get("/v1/status"), StatusView::print);
    }
}
