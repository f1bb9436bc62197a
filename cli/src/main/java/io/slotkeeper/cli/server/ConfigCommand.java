package io.slotkeeper.cli.server;

import io.slotkeeper.cli.config.ConfigFile;
import io.slotkeeper.cli.config.ConfiguredDefaults;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Base class of the {@code config} commands, which inspect a configuration file for the command that it belongs to. */
abstract class ConfigCommand implements Callable<Integer> {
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

    @Spec
    CommandSpec spec;

    private final Map<String, String> environment;

    ConfigCommand(Map<String, String> environment) {
        this.environment = Map.copyOf(environment);
    }

    abstract void inspect(CommandLine server, ConfiguredDefaults defaults);

    @Override
    public Integer call() {
        String path = file == null ? environment.getOrDefault("SLOTKEEPER_CONFIG", "") : file.toString();
        ConfiguredDefaults defaults = new ConfiguredDefaults(
                environment, path.isEmpty() ? ConfigFile.none() : ConfigFile.read(Path.of(path)));
        if (command != null && !COMMANDS.contains(command)) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--for '" + command + "' is not a server command: use " + String.join(", ", COMMANDS) + ".");
        }
        CommandLine server = (command == null ? COMMANDS : List.of(command))
                .stream()
                        .map(spec.root().subcommands()::get)
                        .min(Comparator.comparingLong(each -> defaults.countUnknownKeys(each.getCommandSpec())))
                        .orElseThrow();
        defaults.requireKnownKeys(server.getCommandSpec());
        inspect(server, defaults);
        return 0;
    }
}
