package io.slotkeeper.cli.process;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A server that is starting.
 *
 * @param part completes when the server is up. If the start fails, it fails with a message for the user, and nothing is
 *     left running
 * @param giveUp stops the server from waiting for other processes, so that the start soon completes or fails. May be
 *     called from any thread, at any time
 */
public record Starting(CompletableFuture<RunningPart> part, Runnable giveUp) {
    /** Returns a start that does not wait for other processes. */
    public static Starting of(CompletableFuture<RunningPart> part) {
        return new Starting(part, () -> {});
    }

    /**
     * Stops the server, and blocks until it has stopped. A server that is still starting finishes its start first,
     * because only a running server can shut down cleanly.
     *
     * @param what the server's name in messages, for example {@code coordinator c1}
     * @param timeout the timeout for the start, and again for the stop
     * @return an error message, if any. It is not thrown, because the caller must still stop the other servers
     */
    public Optional<String> stop(String what, Duration timeout) {
        giveUp.run();
        RunningPart running;
        try {
            running = Parts.await(part, what, timeout);
        } catch (io.slotkeeper.commandline.CommandFailure e) {
            return part.isCompletedExceptionally() ? Optional.empty() : Optional.of(e.getMessage());
        }
        return Parts.stop(running, what, timeout);
    }
}
