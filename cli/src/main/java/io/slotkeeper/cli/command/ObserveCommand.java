package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.commandline.Terminal;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;

/** {@code slotkeeper observe}. */
@Command(
        name = "observe",
        description = "Monitors a running Redis Cluster without changing it. Publishes its slot map and"
                + " reports what Slotkeeper would do.")
public final class ObserveCommand extends ManagementModeCommand {
    public ObserveCommand() {
        super("observe", Set.of("observing"));
    }

    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        changeMode(client, terminal, Optional.empty());
    }
}
