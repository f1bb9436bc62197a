package io.slotkeeper.cli.quickstart;

import io.slotkeeper.cli.Main;
import io.slotkeeper.cli.ServerClassPath;
import io.slotkeeper.cli.process.AgentSettings;
import io.slotkeeper.cli.process.CoordinatorSettings;
import io.slotkeeper.cli.process.HostAgentSettings;
import io.slotkeeper.cli.process.ProcessLauncher;
import io.slotkeeper.cli.process.RunningServer;
import io.slotkeeper.cli.process.StartingServer;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.local.ProcessReaper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Runs the first agent of a CDS training run in its own JVM, so that the class list contains only the classes of an
 * agent. These are about half of what the coordinators also load. All other servers are started by the delegate.
 */
final class ForkedAgentLauncher implements ProcessLauncher {
    private static final long EXIT_TIMEOUT_SECONDS = 30;

    private final ProcessLauncher delegate;
    private final Path archive;
    private final String classPath = ServerClassPath.AGENT.resolve(System.getProperty("java.class.path"));
    private final int clusterPort;
    private Process process;

    /**
     * Creates the launcher without starting anything.
     *
     * @param archive the CDS archive to write
     * @param clusterPort the membership port of the separate agent, which has its own Hazelcast member
     */
    ForkedAgentLauncher(ProcessLauncher delegate, Path archive, int clusterPort) {
        this.delegate = delegate;
        this.archive = archive;
        this.clusterPort = clusterPort;
    }

    @Override
    public StartingServer startCoordinator(CoordinatorSettings settings) {
        return delegate.startCoordinator(settings);
    }

    @Override
    public StartingServer startAgent(AgentSettings settings) {
        return delegate.startAgent(settings);
    }

    @Override
    public StartingServer startHostAgent(HostAgentSettings settings) {
        return delegate.startHostAgent(settings);
    }

    @Override
    public StartingServer startAgents(List<AgentSettings> settings) {
        fork(settings.get(0));
        StartingServer inProcess = delegate.startAgents(settings.subList(1, settings.size()));
        return new StartingServer(inProcess.server().thenApply(this::withForkedAgent), inProcess.cancelWait());
    }

    private RunningServer withForkedAgent(RunningServer inProcess) {
        return () -> {
            // Kill the agent, so that its shutdown classes stay out of the archive and out of every agent's memory.
            process.destroyForcibly();
            return inProcess.stop();
        };
    }

    private void fork(AgentSettings agent) {
        List<String> command = new ArrayList<>(ClassList.recordingJvmCommand(classListFile()));
        command.addAll(List.of("-cp", classPath, Main.class.getName()));
        command.addAll(List.of(
                "agent",
                "--name=" + agent.name(),
                "--redis=" + agent.node().redis(),
                "--host=" + agent.membership().host(),
                "--cluster-port=" + clusterPort,
                "--seeds=" + String.join(",", agent.membership().seeds())));
        try {
            process = ProcessReaper.start(new JvmOutput(archive).capture(new ProcessBuilder(command)));
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "Cannot start the agent's JVM: " + e.getMessage(), e);
        }
    }

    /** Waits until the agent has exited, which happens when the cluster stops, and starts writing its CDS archive. */
    CdsArchive archive() {
        try {
            if (process == null || !process.waitFor(EXIT_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new CommandFailure(ExitCode.FAILED, "The agent's JVM did not exit in time.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, "Interrupted while waiting for the agent's JVM to exit.", e);
        }
        return CdsArchive.startDump(archive, ClassList.consume(classListFile()), classPath);
    }

    /** Returns the end of the agent's output if its JVM has exited. */
    Optional<String> exitReport() {
        return process == null || process.isAlive()
                ? Optional.empty()
                : Optional.of("The agent's JVM exited with code " + process.exitValue() + ". "
                        + new JvmOutput(archive).tail());
    }

    private Path classListFile() {
        return archive.resolveSibling(archive.getFileName() + ".loaded");
    }
}
