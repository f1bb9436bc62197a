package io.slotkeeper.cli.process;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A launcher that validates the settings and reads the files they name, but starts nothing. */
public final class ValidatingLauncher implements ProcessLauncher {
    @Override
    public StartingServer startCoordinator(CoordinatorSettings settings) {
        return checked(() -> DefaultLauncher.options(settings));
    }

    @Override
    public StartingServer startAgent(AgentSettings settings) {
        return startAgents(List.of(settings));
    }

    @Override
    public StartingServer startAgents(List<AgentSettings> settings) {
        return checked(() -> new AgentGroup(settings));
    }

    @Override
    public StartingServer startHostAgent(HostAgentSettings settings) {
        return checked(() -> new HostAgent(settings).checkServers());
    }

    private static StartingServer checked(Runnable check) {
        try {
            check.run();
            return StartingServer.of(new CompletableFuture<>());
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(ExitCode.USAGE, e.getMessage(), e);
        }
    }
}
