package io.slotkeeper.cli.process;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * A server that is starting.
 *
 * @param server completes when the server is up. If the start fails, it fails with a message for the user, and nothing is
 *     left running
 * @param cancelWait stops the server from waiting for other processes, so that the start soon completes or fails. May be
 *     called from any thread, at any time
 */
public record StartingServer(CompletableFuture<RunningServer> server, Runnable cancelWait) {
    /** Adapts a start on Vert.x. */
    public static StartingServer of(Future<RunningServer> server, Runnable cancelWait) {
        return new StartingServer(server.toCompletionStage().toCompletableFuture(), cancelWait);
    }

    /** Begins a start. If the options records reject a setting, the start fails with a usage error. */
    public static StartingServer validating(Supplier<StartingServer> start) {
        try {
            return start.get();
        } catch (IllegalArgumentException e) {
            return of(Future.failedFuture(new CommandFailure(ExitCode.USAGE, e.getMessage(), e)), () -> {});
        }
    }

    /**
     * Waits for the server to start, and returns it.
     *
     * @param name the server's name in messages, for example {@code coordinator c1}
     * @throws CommandFailure if the start failed or timed out
     */
    public RunningServer await(String name, Duration timeout) {
        try {
            return server.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof CommandFailure known
                    ? known
                    : new CommandFailure(ExitCode.FAILED, name + " cannot start: " + text(e.getCause()), e.getCause());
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
     * Stops the server, and blocks until it has stopped. A server that is still starting finishes its start first,
     * because only a running server can shut down cleanly.
     *
     * @param name the server's name in messages, for example {@code coordinator c1}
     * @param timeout the timeout for the start, and again for the stop
     * @return an error message, if any. It is not thrown, because the caller must still stop the other servers
     */
    public Optional<String> stop(String name, Duration timeout) {
        cancelWait.run();
        try {
            await(name, timeout).stop().get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return Optional.empty();
        } catch (CommandFailure e) {
            return server.isCompletedExceptionally() ? Optional.empty() : Optional.of(e.getMessage());
        } catch (ExecutionException e) {
            return Optional.of(name + " did not stop cleanly: " + text(e.getCause()));
        } catch (TimeoutException e) {
            return Optional.of(name + " did not stop within " + timeout.toSeconds() + " s");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("interrupted while stopping " + name);
        }
    }

    private static String text(Throwable failure) {
        return failure.getMessage() == null ? failure.toString() : failure.getMessage();
    }
}
