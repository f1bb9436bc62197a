package io.slotkeeper.cli.process;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Goes as far as the parts do before they touch anything: settings that fit each other, and files that can be read. */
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
