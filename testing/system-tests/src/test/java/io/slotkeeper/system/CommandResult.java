package io.slotkeeper.system;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.local.ProcessReaper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The exit code and output of a client command. */
record CommandResult(int code, String out, String err) {
    private static final long TIMEOUT_SECONDS = 60;

    /** Runs a command in this JVM. */
    static CommandResult runInProcess(String coordinator, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("--coordinator=" + coordinator);
        CommandRun run = CommandRun.of(all.toArray(String[]::new));
        return new CommandResult(run.code(), run.out(), run.err());
    }

    /** Runs a command in a new JVM. */
    static CommandResult run(Path log, String coordinator, String... arguments) {
        List<String> command = SlotkeeperJvm.command(List.of());
        command.addAll(List.of(arguments));
        command.add("--coordinator=" + coordinator);
        Path out = log.resolveSibling("cli.out");
        Path err = log.resolveSibling("cli.err");
        try {
            ProcessBuilder builder =
                    new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile());
            builder.environment().keySet().removeIf(name -> name.startsWith("SLOTKEEPER_"));
            Process process = ProcessReaper.start(builder);
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new AssertionError(String.join(" ", arguments) + " still runs after " + TIMEOUT_SECONDS + " s");
            }
            return new CommandResult(process.exitValue(), Files.readString(out), Files.readString(err));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run the command", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for a command", e);
        }
    }

    JsonNode json() {
        return Rest.parse(out);
    }
}
