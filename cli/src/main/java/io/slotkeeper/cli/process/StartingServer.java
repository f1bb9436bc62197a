package io.slotkeeper.cli.process;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A server that is starting.
 *
 * @param server completes when the server is up. If the start fails, it fails with a message for the user, and nothing is
 *     left running
 * @param cancelWait stops the server from waiting for other processes, so that the start soon completes or fails. May be
 *     called from any thread, at any time
 */
public record StartingServer(CompletableFuture<RunningServer> server, Runnable cancelWait) {
    /** Returns a start that does not wait for other processes. */
    public static StartingServer of(CompletableFuture<RunningServer> server) {
        return new StartingServer(server, () -> {});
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
        RunningServer running;
        try {
            running = ServerLifecycle.awaitStart(server, name, timeout);
        } catch (io.slotkeeper.commandline.CommandFailure e) {
            return server.isCompletedExceptionally() ? Optional.empty() : Optional.of(e.getMessage());
        }
        return ServerLifecycle.stop(running, name, timeout);
    }
}
