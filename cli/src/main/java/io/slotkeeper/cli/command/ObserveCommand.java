package io.slotkeeper.cli.command;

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
}
