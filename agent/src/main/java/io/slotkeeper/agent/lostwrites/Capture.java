package io.slotkeeper.agent.lostwrites;

import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * One attempt to save what a process holds of the stream that the node has served. The commands are copied at once, because a replica
 * does not serve its backlog. The values are read only when a failover is likely, because that takes the server's time.
 */
final class Capture {
    final String runId;
    final long beganNanos = System.nanoTime();
    final Future<Tail> tail;

    /** Completes with the reasons why the entries lack writes. Empty until the values are needed. */
    Optional<Future<List<String>>> entries = Optional.empty();

    /** Whether the replicas were asked a moment after the fence if they have caught up. */
    boolean rechecked;

    /** Whether this attempt reads the AOF because the backlog could not be read. */
    boolean isFallback;

    volatile boolean abandoned;

    Capture(String runId, Future<Tail> tail) {
        this.runId = runId;
        this.tail = tail;
    }

    boolean mayFallBack() {
        return !isFallback && tail.succeeded() && tail.result().isUnreadable();
    }

    boolean isComplete() {
        return entries.filter(Future::isComplete).isPresent();
    }
}
