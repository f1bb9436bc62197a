package io.slotkeeper.cli.server;

import io.slotkeeper.cli.config.ConfigFile;
import io.slotkeeper.cli.config.ConfiguredDefaults;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments of the {@code config} commands: a configuration file, and the command that it belongs to. */
final class ConfigFileArguments {
    private static final List<String> COMMANDS = List.of("coordinator", "agent", "host-agent", "quickstart");

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "YAML configuration file. Default: SLOTKEEPER_CONFIG, if set.")
    Path file;

    @Option(
            names = "--for",
            paramLabel = "COMMAND",
            description =
                    "Command that reads the file: coordinator, agent, host-agent or quickstart. Default: the one that"
                            + " matches most keys.")
    String command;

    /** A server command with its loaded configuration. */
    record Loaded(CommandLine command, ConfigFile file, ConfiguredDefaults defaults) {
        List<OptionSpec> options() {
            return defaults.settings(command.getCommandSpec());
        }
    }

    Loaded load(CommandLine root, Map<String, String> environment) {
        String path = file == null ? environment.getOrDefault("SLOTKEEPER_CONFIG", "") : file.toString();
        ConfigFile configFile = path.isEmpty() ? ConfigFile.none() : ConfigFile.read(Path.of(path));
        ConfiguredDefaults defaults = new ConfiguredDefaults(environment, configFile);
        CommandLine chosen = root.getSubcommands().get(chosen(root, defaults));
        defaults.requireKnownKeys(chosen.getCommandSpec());
        return new Loaded(chosen, configFile, defaults);
    }

    private String chosen(CommandLine root, ConfiguredDefaults defaults) {
        if (command != null && !COMMANDS.contains(command)) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--for '" + command + "' is not a server command: use " + String.join(", ", COMMANDS) + ".");
        }
        return Optional.ofNullable(command)
                .or(() -> COMMANDS.stream()
                        .min(Comparator.comparingLong(name -> defaults.countUnknownKeys(
                                root.getSubcommands().get(name).getCommandSpec()))))
                .orElseThrow();
    }
}
