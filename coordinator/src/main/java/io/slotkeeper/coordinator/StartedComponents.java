package io.slotkeeper.coordinator;

import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;

/** Tracks the components that a coordinator has started, so that they can be stopped. Thread-safe. */
final class StartedComponents {
    private final Deque<Supplier<Future<Void>>> stops = new ArrayDeque<>();

    /** Registers a component that stops asynchronously. */
    synchronized void add(Supplier<Future<Void>> stop) {
        stops.push(stop);
    }

    /** Registers a component that stops synchronously. */
    void addImmediate(Runnable stop) {
        add(() -> {
            stop.run();
            return Future.succeededFuture();
        });
    }

    /**
     * Stops each component once, in reverse start order, after {@code first} has completed. Continues after a failure,
     * and then fails with the last failure.
     */
    synchronized Future<Void> stopAfter(Future<Void> first) {
        Future<Void> all = first;
        while (!stops.isEmpty()) {
            Supplier<Future<Void>> next = stops.pop();
            all = all.transform(before -> next.get()
                    .compose(v -> before.succeeded() ? Future.succeededFuture() : Future.failedFuture(before.cause())));
        }
        return all;
    }
}
