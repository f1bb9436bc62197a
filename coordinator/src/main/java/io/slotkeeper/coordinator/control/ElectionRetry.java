package io.slotkeeper.coordinator.control;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Retries an attempt for about as long as a leader election takes. Used for requests that were refused for lack of a
 * leader, and for waiting until a record has been replicated.
 */
record ElectionRetry(Vertx vertx) {
    private static final long INTERVAL_MILLIS = 50;
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);

    /**
     * Repeats the attempt until its result is not retryable, or until three seconds have passed. The future completes
     * on the context of the last attempt.
     *
     * @param retryable identifies the results after which another attempt is useful and safe
     */
    <T> Future<T> run(Supplier<Future<T>> attempt, Predicate<T> retryable) {
        return run(attempt, retryable, System.nanoTime() + TIMEOUT_NANOS);
    }

    private <T> Future<T> run(Supplier<Future<T>> attempt, Predicate<T> retryable, long deadline) {
        return attempt.get()
                .compose(result -> retryable.test(result) && System.nanoTime() - deadline < 0
                        ? pause().compose(v -> run(attempt, retryable, deadline))
                        : Future.succeededFuture(result));
    }

    private Future<Void> pause() {
        Promise<Void> paused = Promise.promise();
        vertx.setTimer(INTERVAL_MILLIS, timer -> paused.complete());
        return paused.future();
    }
}
