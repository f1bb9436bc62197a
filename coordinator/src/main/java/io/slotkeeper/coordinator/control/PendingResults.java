package io.slotkeeper.coordinator.control;

import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.Map;

/** Tracks the requests that are waiting for a result from the control loop. Runs on the control loop's context. */
final class PendingResults {
    private final Map<Long, Promise<Result>> pending = new HashMap<>();

    /** Registers a request before it is submitted, and returns its future result. */
    Future<Result> register(long requestId) {
        Promise<Result> promise = Promise.promise();
        pending.put(requestId, promise);
        return promise.future();
    }

    /** Completes a request. Returns false if the request is not pending. */
    boolean answer(long requestId, Result answer) {
        Promise<Result> promise = pending.remove(requestId);
        if (promise != null) {
            promise.complete(answer);
        }
        return promise != null;
    }

    void stop() {
        Result stopping = new Result.Refused(
                RefusalCode.OUTCOME_UNKNOWN,
                "this coordinator is stopping; check the status before repeating the request");
        pending.values().forEach(promise -> promise.complete(stopping));
        pending.clear();
    }
}
