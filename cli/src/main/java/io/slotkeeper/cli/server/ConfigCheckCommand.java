package io.slotkeeper.cli.server;

import io.slotkeeper.cli.config.ConfiguredDefaults;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;

/** {@code slotkeeper config check}. */
@Command(
        name = "config check",
        mixinStandardHelpOptions = true,
        description = "Validates a server's configuration file without starting anything.")
public final class ConfigCheckCommand extends ConfigCommand {

    /** Creates the command for a process with the given environment. */
    public ConfigCheckCommand(Map<String, String> environment) {
        super(environment);
    }

    @Override
    void inspect(CommandLine server, ConfiguredDefaults defaults) {
        try {
            server.setDefaultValueProvider(defaults).parseArgs();
            if (server.getCommand() instanceof ServerCommand settings) {
                settings.check();
                settings.contradiction().ifPresent(text -> {
                    throw new CommandFailure(ExitCode.USAGE, text);
                });
            }
        } catch (ParameterException e) {
            String origin = defaults.origin(e.getArgSpec())
                    .map(place -> " (from " + place + ")")
                    .orElse("");
            throw new CommandFailure(ExitCode.USAGE, e.getMessage() + origin, e);
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(ExitCode.USAGE, e.getMessage(), e);
        }
        Terminal.of(spec).line("`" + server.getCommandSpec().qualifiedName() + "` can start with these settings.");
    }
}
