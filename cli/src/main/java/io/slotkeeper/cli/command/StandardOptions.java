package io.slotkeeper.cli.command;

import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The flags of every command: {@code --config}, {@code --help} and {@code --version}. */
@Command(mixinStandardHelpOptions = true, usageHelpAutoWidth = false, usageHelpWidth = 100, sortOptions = false)
public final class StandardOptions {
    /** Declared only for the help. {@link io.slotkeeper.cli.Cli} reads the file before the command line is parsed. */
    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "YAML file whose keys are flag names without the leading dashes. Default:"
                    + " SLOTKEEPER_CONFIG, if set.")
    Path config;
}
