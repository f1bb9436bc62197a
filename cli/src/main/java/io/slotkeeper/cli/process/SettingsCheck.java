package io.slotkeeper.cli.process;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A launcher that validates the settings and reads the files they name, but starts nothing. */
public final class SettingsCheck implements ProcessLauncher {
    @Override
    public Starting startCoordinator(CoordinatorSettings settings) {
        return checked(() -> DefaultLauncher.options(settings));
    }

    @Override
    public Starting startAgent(AgentSettings settings) {
        return startAgents(List.of(settings));
    }

    @Override
    public Starting startAgents(List<AgentSettings> settings) {
        return checked(() -> new AgentGroup(settings));
    }

    private static Starting checked(Runnable check) {
        try {
            check.run();
            return Starting.of(new CompletableFuture<>());
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(ExitCode.USAGE, e.getMessage(), e);
        }
    }
}
