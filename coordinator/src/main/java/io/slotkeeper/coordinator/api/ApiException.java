package io.slotkeeper.coordinator.api;

import io.slotkeeper.core.overview.MapStanding;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;

/**
 * Signals that a request is refused. The message is shown to the client, and names the input, the violated rule and the
 * remedy. The exception has no stack trace, because it is a regular response that any client can trigger at a high
 * rate.
 */
final class ApiException extends RuntimeException {
    private final int status;
    private final String code;

    ApiException(ProblemCode code, String message) {
        super(message, null, false, false);
        this.status = code.httpStatus();
        this.code = code.name();
    }

    ApiException(RefusalCode code, String message) {
        super(message, null, false, false);
        this.status = code.httpStatus();
        this.code = code.name();
    }

    static ApiException invalid(String message) {
        return new ApiException(ProblemCode.INVALID_REQUEST, message);
    }

    static ApiException missing(String field, String advice) {
        return invalid("field " + field + " is missing; " + advice);
    }

    /** Returns a result, or throws if it is a refusal. */
    static <R extends Result> R unlessRefused(R result) {
        if (result instanceof Result.Refused refused) {
            throw new ApiException(refused.code(), refused.text());
        }
        return result;
    }

    /** Refuses a request for the map unless the coordinator serves the part that it asks for; see {@link MapStanding}. */
    static void requireServed(boolean served) {
        if (!served) {
            throw new ApiException(ProblemCode.NOT_READY, MapStanding.REFUSAL);
        }
    }

    /** Returns the HTTP status. */
    int status() {
        return status;
    }

    /** Returns the stable reason code. */
    String code() {
        return code;
    }
}
