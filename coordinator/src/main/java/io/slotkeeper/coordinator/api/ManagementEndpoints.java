package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.core.request.ManagementAction;
import io.slotkeeper.core.request.ManagementRequest;
import io.slotkeeper.core.request.ManagementResult;
import io.slotkeeper.core.request.Result;
import io.vertx.ext.web.RoutingContext;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Serves {@code POST /v1/observe}, {@code /v1/adopt} and {@code /v1/release}, which change the management mode of the
 * cluster or of a group.
 */
record ManagementEndpoints(CoordinatorOperations operations) {
    private static final Set<String> FIELDS = Set.of("dryRun", "group");

    List<RestOperation> endpoints() {
        return Arrays.stream(ManagementAction.values())
                .map(action -> RestOperation.post("/v1/" + action.label(), ctx -> handle(ctx, action)))
                .toList();
    }

    private void handle(RoutingContext ctx, ManagementAction action) {
        ManagementRequest request = read(action, JsonBody.bytesOf(ctx));
        Responses.json(ctx, HttpAccess.caller(ctx).submit(operations, request), result -> reply(request, result));
    }

    /** Parses the request body for a management action. */
    static ManagementRequest read(ManagementAction action, byte[] body) {
        JsonNode json = JsonBody.read(body, FIELDS);
        return new ManagementRequest(action, JsonBody.flag(json, "dryRun"), group(json));
    }

    /** Returns the field {@code group} of a request body, if present. */
    static Optional<String> group(JsonNode json) {
        Optional<String> group = JsonBody.text(json, "group");
        if (group.filter(name -> !GroupReport.NAME.matcher(name).matches()).isPresent()) {
            throw new ApiException(
                    ProblemCode.INVALID_REQUEST,
                    "field group is not a group name; a name has 1 to 64 letters, digits, dots, dashes and"
                            + " underscores, and starts with a letter or digit");
        }
        return group;
    }

    /** Converts a result to the response body, or throws {@link ApiException} for a refusal. */
    static JsonNode reply(ManagementRequest request, ManagementResult result) {
        if (result instanceof ManagementResult.Accepted accepted) {
            return ApiJson.object()
                    .put("wish", request.action().label())
                    .put("dryRun", request.dryRun())
                    .put("text", accepted.text());
        }
        throw new ApiException((Result.Refused) result);
    }
}
