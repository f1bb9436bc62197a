package io.slotkeeper.cli.process;

import java.util.concurrent.CompletableFuture;

/** A coordinator or agent that runs inside this process. */
public interface RunningServer {
    /** Leaves the cluster and releases all resources. Call it at most once, from any thread. */
    CompletableFuture<Void> stop();

    /** Completes with a message for the user if the server fails and cannot continue. */
    default CompletableFuture<String> ended() {
        return new CompletableFuture<>();
    }

    /** Completes with a message for the user if the server is no longer needed. This is not a failure. */
    default CompletableFuture<String> dismissed() {
        return new CompletableFuture<>();
    }
}
