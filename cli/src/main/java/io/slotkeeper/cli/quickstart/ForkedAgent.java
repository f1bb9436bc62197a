package io.slotkeeper.cli.quickstart;

import io.slotkeeper.cli.Main;
import io.slotkeeper.cli.ServerClassPath;
import io.slotkeeper.cli.process.RunningServer;
import io.slotkeeper.cli.process.StartingServer;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.local.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The first agent of a CDS training run. It runs in its own JVM, so that the class list contains only the classes of an
 * agent. These are about half of what the coordinators also load.
 */
final class ForkedAgent {

    private final Path archive;
    private final Path classListFile;
    private final String classPath = ServerClassPath.AGENT.resolve(System.getProperty("java.class.path"));
    private Process process;

    /** @param archive the CDS archive to write */
    ForkedAgent(Path archive) {
        this.archive = archive;
        this.classListFile = CdsArchive.withSuffix(archive, ".loaded");
    }

    StartingServer start(QuickstartSettings.Member node, List<String> seeds) {
        List<String> command = new ArrayList<>(ClassList.recordingJvmCommand(classListFile));
        command.addAll(List.of("-cp", classPath, Main.class.getName(), "agent", "--name=" + node.agent()));
        command.addAll(List.of(
                "--redis=" + QuickstartSettings.HOST + ":" + node.port(),
                "--host=" + QuickstartSettings.HOST,
                "--cluster-port=" + FreePorts.reserve(),
                "--seeds=" + String.join(",", seeds)));
        try {
            process = CdsArchive.startJvm(archive, command);
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "Cannot start the agent's JVM: " + e.getMessage(), e);
        }
        // Kill the agent, so that its shutdown classes stay out of the archive and out of every agent's memory.
        RunningServer killable = () -> process.destroyForcibly().onExit().thenAccept(_ -> {});
        return new StartingServer(CompletableFuture.completedFuture(killable), () -> {});
    }

    /** Starts writing the agent's CDS archive. The cluster must have stopped, which kills the agent. */
    CdsArchive archive() {
        if (process.isAlive()) {
            throw new CommandFailure(ExitCode.FAILED, "The agent's JVM did not exit in time.");
        }
        return CdsArchive.startDump(archive, ClassList.consume(classListFile), classPath);
    }

    /** Returns the end of the agent's output if its JVM has exited. */
    Optional<String> exitReport() {
        return process == null || process.isAlive()
                ? Optional.empty()
                : Optional.of("The agent's JVM exited with code " + process.exitValue() + ". "
                        + CdsArchive.outputTail(archive));
    }
}
