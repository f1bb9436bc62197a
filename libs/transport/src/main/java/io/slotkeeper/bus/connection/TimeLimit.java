package io.slotkeeper.bus.connection;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeoutException;

/** Adds a timeout to a future without leaving the Vert.x event loop. */
public final class TimeLimit {
    private TimeLimit() {}

    /**
     * Returns a future with the result of the work, or one that fails with a {@link TimeoutException} on the caller's
     * event loop if the work takes too long.
     *
     * <p>{@link Future#timeout} is not used because it may complete on a Netty thread, where all dependent callbacks
     * would then run.
     *
     * @param millis the timeout; at least 1
     */
    public static <T> Future<T> within(Vertx vertx, long millis, Future<T> work) {
        Promise<T> promise = Promise.promise();
        long timer = vertx.setTimer(
                millis, id -> promise.tryFail(new TimeoutException("timed out after " + millis + " ms")));
        work.onComplete(result -> {
            vertx.cancelTimer(timer);
            if (result.succeeded()) {
                promise.tryComplete(result.result());
            } else {
                promise.tryFail(result.cause());
            }
        });
        return promise.future();
    }
}
