package io.slotkeeper.agent.handler;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Repeats an asynchronous attempt until it has a result. Each attempt completes before the next starts. Recursively
 * composed futures would stay nested, and a thousand of them overflow the stack when the last one completes.
 */
public final class Retry {
    private Retry() {}

    /** Repeats the attempt without a pause. An attempt that requests a retry must not complete immediately. */
    public static <T> Future<T> until(Supplier<Future<Optional<T>>> attempt) {
        return until(attempt, Future::succeededFuture);
    }

    /**
     * Runs the attempt at least once, and until it returns a result.
     *
     * @param attempt returns an empty result to request a retry
     * @param pause the delay between two attempts; must not complete immediately
     * @return the result; fails with the first failure of an attempt or a pause
     */
    public static <T> Future<T> until(Supplier<Future<Optional<T>>> attempt, Supplier<Future<?>> pause) {
        Promise<T> end = Promise.promise();
        next(attempt, pause, end);
        return end.future();
    }

    private static <T> void next(Supplier<Future<Optional<T>>> attempt, Supplier<Future<?>> pause, Promise<T> end) {
        Future.succeededFuture()
                .compose(begun -> attempt.get())
                .compose(result -> result.isPresent()
                        ? Future.succeededFuture(result)
                        : pause.get().map(result))
                .onFailure(end::fail)
                .onSuccess(result -> result.ifPresentOrElse(end::complete, () -> next(attempt, pause, end)));
    }
}
