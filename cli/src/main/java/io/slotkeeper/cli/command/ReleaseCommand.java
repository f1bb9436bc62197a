package io.slotkeeper.cli.command;

import java.util.Set;
import picocli.CommandLine.Command;

/** {@code slotkeeper release}. */
@Command(
        name = "release",
        description = "Stops managing the cluster and only observes it. Restores the nodes' original settings"
                + " and built-in failover.")
public final class ReleaseCommand extends ManagementModeCommand {
    public ReleaseCommand() {
        super("release", Set.of("observing"));
    }
}
