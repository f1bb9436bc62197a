package io.slotkeeper.coordinator;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.Supplier;

/** Runs a blocking call on a dedicated thread, for cases in which no Vert.x worker is available. */
public final class Blocking {
    private Blocking() {}

    /**
     * Starts the call and returns its result as a future.
     *
     * @param name the name of the thread
     */
    public static <T> Future<T> call(String name, Supplier<T> call) {
        Promise<T> promise = Promise.promise();
        Thread.ofPlatform().name(name).start(() -> {
            try {
                promise.complete(call.get());
            } catch (RuntimeException e) {
                promise.fail(e);
            }
        });
        return promise.future();
    }

    /** Like {@link #call}, for work without a result. */
    public static Future<Void> run(String name, Runnable work) {
        return call(name, () -> {
            work.run();
            return null;
        });
    }
}
