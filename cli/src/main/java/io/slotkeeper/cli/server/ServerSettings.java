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

/** A configuration file, and the command that it is for. */
final class ServerSettings {
    private static final List<String> COMMANDS = List.of("coordinator", "agent", "quickstart");

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "YAML file of settings. Default: that of SLOTKEEPER_CONFIG, else none.")
    Path file;

    @Option(
            names = "--for",
            paramLabel = "COMMAND",
            description =
                    "The command that reads it: coordinator, agent or quickstart. Default: the one that knows most of its keys.")
    String command;

    /** What a server command would run with. */
    record Loaded(CommandLine command, ConfigFile file, ConfiguredDefaults defaults) {
        List<OptionSpec> options() {
            return defaults.settings(command.getCommandSpec());
        }
    }

    Loaded load(CommandLine root, Map<String, String> environment) {
        String named = file == null ? environment.getOrDefault("SLOTKEEPER_CONFIG", "") : file.toString();
        ConfigFile read = named.isEmpty() ? ConfigFile.none() : ConfigFile.read(Path.of(named));
        ConfiguredDefaults defaults = new ConfiguredDefaults(environment, read);
        CommandLine chosen = root.getSubcommands().get(chosen(root, defaults));
        defaults.requireKnownKeys(chosen.getCommandSpec());
        return new Loaded(chosen, read, defaults);
    }

    private String chosen(CommandLine root, ConfiguredDefaults defaults) {
        if (command != null && !COMMANDS.contains(command)) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--for '" + command + "' reads no settings: use " + String.join(", ", COMMANDS) + ".");
        }
        return Optional.ofNullable(command)
                .or(() -> COMMANDS.stream()
                        .min(Comparator.comparingLong(name -> defaults.unknownKeys(
                                root.getSubcommands().get(name).getCommandSpec()))))
                .orElseThrow();
    }
}
