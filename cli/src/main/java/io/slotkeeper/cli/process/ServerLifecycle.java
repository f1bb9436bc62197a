package io.slotkeeper.cli.process;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for servers to start or stop, and converts their failures into messages. */
public final class ServerLifecycle {
    private ServerLifecycle() {}

    /**
     * Waits for a server to start, and returns it.
     *
     * @param name the server's name in messages, for example {@code coordinator c1}
     * @throws CommandFailure if the start failed or timed out
     */
    public static <T> T awaitStart(CompletableFuture<T> start, String name, Duration timeout) {
        try {
            return start.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw failure(name, e.getCause());
        } catch (TimeoutException e) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    name + " did not start within " + timeout.toSeconds()
                            + " s. The log shows what it was waiting for.",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, "Interrupted while starting " + name + ".", e);
        }
    }

    /**
     * Stops a server. A failure or timeout is returned as a message instead of thrown, because the caller must still
     * stop the other servers.
     */
    public static Optional<String> stop(RunningServer server, String name, Duration timeout) {
        try {
            server.stop().get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return Optional.empty();
        } catch (ExecutionException e) {
            return Optional.of(name + " did not stop cleanly: " + text(e.getCause()));
        } catch (TimeoutException e) {
            return Optional.of(name + " did not stop within " + timeout.toSeconds() + " s");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("interrupted while stopping " + name);
        }
    }

    private static CommandFailure failure(String name, Throwable cause) {
        return cause instanceof CommandFailure known
                ? known
                : new CommandFailure(ExitCode.FAILED, name + " cannot start: " + text(cause), cause);
    }

    private static String text(Throwable failure) {
        return failure.getMessage() == null ? failure.toString() : failure.getMessage();
    }
}
