package io.slotkeeper.cli.server;

import io.slotkeeper.cli.process.ValidatingLauncher;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code slotkeeper config check}. */
@Command(
        name = "config check",
        mixinStandardHelpOptions = true,
        description = "Validates a server's configuration file without starting anything.")
public final class ConfigCheckCommand implements Callable<Integer> {
    @Spec
    CommandSpec spec;

    @Mixin
    ConfigFileArguments settings;

    private final Map<String, String> environment;

    /** Creates the command for a process with the given environment. */
    public ConfigCheckCommand(Map<String, String> environment) {
        this.environment = Map.copyOf(environment);
    }

    @Override
    public Integer call() {
        ConfigFileArguments.Loaded loaded = settings.load(spec.root().commandLine(), environment);
        loaded.command().setDefaultValueProvider(loaded.defaults());
        try {
            loaded.command().parseArgs();
            if (loaded.command().getCommand() instanceof RunCoordinatorCommand coordinator) {
                coordinator.notifications.requireKnownCodes();
            }
            if (loaded.command().getCommand() instanceof ServerCommand server) {
                server.start(new ValidatingLauncher());
                server.contradiction().ifPresent(text -> {
                    throw new CommandFailure(ExitCode.USAGE, text);
                });
            }
        } catch (ParameterException e) {
            String origin = loaded.defaults()
                    .origin(e.getArgSpec())
                    .map(place -> " (from " + place + ")")
                    .orElse("");
            throw new CommandFailure(ExitCode.USAGE, e.getMessage() + origin, e);
        }
        Terminal.of(spec)
                .line("`" + loaded.command().getCommandSpec().qualifiedName() + "` can start with these settings.");
        return 0;
    }
}
