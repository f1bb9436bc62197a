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

    ApiException(Result.Refused refused) {
        this(refused.code(), refused.text());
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
