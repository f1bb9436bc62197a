package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.commandline.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code slotkeeper status}. */
@Command(
        name = "status",
        description = "Shows cluster health: phase, leader, slot map version, and each shard with its findings.")
public final class StatusCommand extends ClientCommand {
    @Mixin
    GroupOption scope = new GroupOption();

    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        output.print(terminal, () -> client.get(scope.path("/v1/status")), StatusView::print);
    }
}
