package io.slotkeeper.blackbox.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs the system's programs. */
public final class Shell {
    private static final long TIMEOUT_SECONDS = 180;

    private Shell() {}

    /** The exit code, and standard output and error together. */
    public record Result(int code, String output) {}

    /** Runs a command that must succeed. */
    public static void run(String... command) {
        Result result = attempt(new ProcessBuilder(command));
        if (result.code() != 0) {
            throw new IllegalStateException(String.join(" ", command) + " failed: " + result.output());
        }
    }

    /** Runs a command that may fail. One that hangs is killed. */
    public static Result attempt(ProcessBuilder command) {
        try {
            Process process = command.redirectErrorStream(true).start();
            CompletableFuture<Void> deadline = CompletableFuture.runAsync(
                    process::destroyForcibly, CompletableFuture.delayedExecutor(TIMEOUT_SECONDS, TimeUnit.SECONDS));
            process.getOutputStream().close();
            String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
            int code = process.onExit().join().exitValue();
            deadline.cancel(false);
            return new Result(code, output);
        } catch (IOException e) {
            return new Result(127, e.toString());
        }
    }
}
