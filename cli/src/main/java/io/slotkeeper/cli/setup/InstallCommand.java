package io.slotkeeper.cli.setup;

import io.slotkeeper.cli.setup.host.LocalMachine;
import io.slotkeeper.cli.setup.inventory.Bundle;
import io.slotkeeper.commandline.Terminal;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code slotkeeper install}. */
@Command(
        name = "install",
        mixinStandardHelpOptions = true,
        description = {
            "Installs this host's bundle from `slotkeeper setup`, and starts its servers, agents and coordinator.",
            "A server that is in use keeps running. It shows the changes first, needs root, and can be repeated."
        })
public final class InstallCommand implements Callable<Integer> {
    @Spec
    CommandSpec spec;

    @Parameters(paramLabel = "BUNDLE", description = "This host's bundle, or - for standard input.")
    Path file;

    @Option(names = "--dry-run", fallbackValue = "true", description = "Only shows what would change.")
    boolean dryRun;

    @Option(
            names = "--restart-with-data",
            fallbackValue = "true",
            description =
                    "Also reconfigures and restarts a server that has data or replicates. It keeps its keys, requires the"
                            + " bundle's password, and rejects writes until Slotkeeper manages it.")
    boolean restartWithData;

    @Option(
            names = "--overwrite",
            fallbackValue = "true",
            description = "Also undoes changes that were made on this host, or by a later bundle.")
    boolean overwrite;

    @Override
    public Integer call() {
        new Installation(new LocalMachine(), Bundle.read(file), Terminal.of(spec))
                .run(dryRun, restartWithData, overwrite);
        return 0;
    }
}
