package io.slotkeeper.cli.command;

import java.util.Set;
import picocli.CommandLine.Command;

/** {@code slotkeeper adopt}. */
@Command(
        name = "adopt",
        description = "Takes over a running Redis Cluster without a restart or data migration. Checks the"
                + " cluster, then disables its built-in failover.")
public final class AdoptCommand extends ManagementModeCommand {
    public AdoptCommand() {
        super("adopt", Set.of("active", "degraded"));
    }
}
