package io.slotkeeper.procedures.roll;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.procedures.roll.RollProgress.CommandProcess;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs the user's command with {@code /bin/sh}, and shows its output.
 *
 * <p>The output goes through a file. With a pipe, SIGPIPE would kill the command halfway when the roll is killed, and
 * also a server that the command has started in the background.
 */
record ShellCommand(String text, Map<String, String> environment, Path outputFile) {
    private static final Duration TERMINATION_TIMEOUT = Duration.ofSeconds(2);
    private static final long TERMINATION_POLL_NANOS = 20_000_000;

    /** The start time of a process is derived from the boot time, which moves when the clock is adjusted. */
    private static final long START_TOLERANCE_MILLIS = 5000;

    /** Runs the command to its end, and throws {@link CommandFailure} unless it exits with 0 in time. */
    void run(Poller poller, Duration timeout, PrintWriter shown, Consumer<CommandProcess> onStart) {
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", text)
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(outputFile.toFile()));
        builder.environment().keySet().retainAll(environment.keySet());
        // An inherited value keeps its bytes, which may not be valid in this JVM's encoding.
        environment.forEach((name, value) -> {
            if (!value.equals(builder.environment().get(name))) {
                builder.environment().put(name, value);
            }
        });
        try (InputStream output = Files.newInputStream(outputFile)) {
            Process process = builder.start();
            try {
                onStart.accept(new CommandProcess(process.pid(), startMillis(process.toHandle())));
                Optional<String> unfinished = poller.await(timeout, () -> {
                    show(output, shown);
                    return process.isAlive() ? Optional.of("did not finish") : Optional.empty();
                });
                if (unfinished.isPresent()) {
                    throw failure("did not finish within " + Poller.text(timeout) + " (--timeout), and was stopped");
                }
            } finally {
                terminate(process);
                show(output, shown);
            }
            if (process.exitValue() != 0) {
                throw failure("failed with exit code " + process.exitValue());
            }
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "The command cannot be run: " + e.getMessage() + ".", e);
        }
    }

    /** Returns whether a command of an earlier run is still running. */
    static boolean isRunning(CommandProcess command) {
        return ProcessHandle.of(command.pid())
                .filter(process -> Math.abs(startMillis(process) - command.startMillis()) < START_TOLERANCE_MILLIS)
                .filter(ShellCommand::isRunning)
                .isPresent();
    }

    /** A zombie counts as alive, but has no command line. */
    private static boolean isRunning(ProcessHandle process) {
        return process.isAlive() && process.info().commandLine().isPresent();
    }

    private static long startMillis(ProcessHandle process) {
        return process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
    }

    /** Stops a command that is still running, with its descendants: first by SIGTERM, then by SIGKILL. */
    private static void terminate(Process process) {
        if (!process.isAlive()) {
            return;
        }
        List<ProcessHandle> all = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
        all.forEach(ProcessHandle::destroy);
        long start = System.nanoTime();
        while (all.stream().anyMatch(ShellCommand::isRunning) && !Poller.hasElapsed(start, TERMINATION_TIMEOUT)) {
            LockSupport.parkNanos(TERMINATION_POLL_NANOS);
        }
        all.forEach(ProcessHandle::destroyForcibly);
    }

    private static void show(InputStream output, PrintWriter shown) {
        try {
            shown.print(new String(output.readNBytes(output.available()), Charset.defaultCharset()));
            shown.flush();
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "The command's output cannot be read: " + e + ".", e);
        }
    }

    private static CommandFailure failure(String outcome) {
        return CommandFailure.failed("The command " + outcome + ".");
    }

    /** Omits the command and the environment, which may contain secrets. */
    @Override
    public String toString() {
        return "ShellCommand[" + outputFile + "]";
    }
}
