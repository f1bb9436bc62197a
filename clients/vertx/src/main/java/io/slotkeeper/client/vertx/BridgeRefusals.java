package io.slotkeeper.client.vertx;

import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonObject;

/** Creates failures in the coordinators' format: the code is an HTTP status, and the message is "CODE: sentence". */
final class BridgeRefusals {
    private BridgeRefusals() {}

    static ReplyException tokenRequired() {
        return refusal(401, "TOKEN_REQUIRED: the API token is missing or unknown; use BridgeEndpoints.withTokenFile");
    }

    static ReplyException adminTokenRequired() {
        return refusal(403, "ADMIN_TOKEN_REQUIRED: this request needs a valid API token with the admin role");
    }

    static ReplyException noLeader() {
        return refusal(503, "NOT_READY: the coordinator has no leader");
    }

    static ReplyException notSent(String reason) {
        return refusal(503, "NOT_READY: the request was not sent (" + reason + "); retry later");
    }

    static ReplyException outcomeUnknown(String reason) {
        return refusal(
                504,
                "OUTCOME_UNKNOWN: the request may have taken effect (" + reason
                        + "); read the slot map before retrying");
    }

    /** Converts the error frame that answers a request. */
    static ReplyException of(JsonObject frame) {
        String message = frame.getString("message", "");
        return switch (frame.getString("failureType", "")) {
            case "RECIPIENT_FAILURE" -> refusal(frame.getInteger("failureCode"), message);
            case "NO_HANDLERS" -> notSent("the coordinator is starting or stopping");
            default -> outcomeUnknown(message);
        };
    }

    private static ReplyException refusal(int status, String message) {
        return new ReplyException(ReplyFailure.RECIPIENT_FAILURE, status, message);
    }
}
