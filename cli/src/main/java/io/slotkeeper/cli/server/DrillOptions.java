package io.slotkeeper.cli.server;

import io.slotkeeper.core.protocol.DrillPermission;
import picocli.CommandLine.Option;

/** The {@code --allow-drills} flag of a server. */
final class DrillOptions {
    @Option(
            names = "--allow-drills",
            fallbackValue = "true",
            description = "Lets `slotkeeper drill` kill or stop Redis and kill this process. Anyone with access"
                    + " to a coordinator can then do so.")
    boolean allowed;

    DrillPermission permission() {
        return allowed ? DrillPermission.ALL : DrillPermission.NONE;
    }
}
