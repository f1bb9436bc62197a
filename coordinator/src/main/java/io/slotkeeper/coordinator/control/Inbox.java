package io.slotkeeper.coordinator.control;

import io.vertx.core.Context;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Passes work to a Vert.x context in arrival order. Thread-safe.
 *
 * <p>Work that arrives before a context is attached is buffered, because the log starts in parallel with the event bus.
 * Work that arrives after closing is dropped, because the log stops after the event bus and still reports its loss of
 * leadership.
 */
final class Inbox {
    private final Queue<Runnable> early = new ArrayDeque<>();
    private Context context;
    private boolean closed;

    synchronized void attach(Context target) {
        context = target;
        early.forEach(work -> target.runOnContext(v -> work.run()));
        early.clear();
    }

    synchronized void close() {
        closed = true;
        early.clear();
    }

    synchronized void put(Runnable work) {
        if (closed) {
            return;
        }
        if (context == null) {
            early.add(work);
        } else {
            context.runOnContext(v -> work.run());
        }
    }
}
