package io.slotkeeper.bus.line;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeoutException;

/** Bounds for work of an event loop. Stateless. */
public final class TimeLimit {
    private TimeLimit() {}

    /**
     * The same result, where the work ends, or a {@link TimeoutException} on the caller's event loop when it takes longer; {@link
     * Future#timeout} may end on a thread of Netty's, and with it everything that follows.
     *
     * @param millis at least 1
     */
    public static <T> Future<T> within(Vertx vertx, long millis, Future<T> work) {
        Promise<T> promise = Promise.promise();
        long timer = vertx.setTimer(
                millis, id -> promise.tryFail(new TimeoutException("there was no end within " + millis + " ms")));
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
