package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.core.request.CustodyRequest;
import io.slotkeeper.core.request.CustodyResult;
import io.slotkeeper.core.request.CustodyWish;
import io.slotkeeper.core.request.Result;
import io.vertx.ext.web.RoutingContext;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * Serves {@code POST /v1/observe}, {@code /v1/adopt} and {@code /v1/release}, which change the management mode of the
 * cluster.
 */
record CustodyEndpoints(CoordinatorOperations operations) {
    private static final Set<String> FIELDS = Set.of("dryRun");

    List<RestOperation> endpoints() {
        return Arrays.stream(CustodyWish.values())
                .map(action -> RestOperation.post("/v1/" + action.label(), ctx -> handle(ctx, action)))
                .toList();
    }

    private void handle(RoutingContext ctx, CustodyWish action) {
        CustodyRequest request = read(action, JsonBody.bytesOf(ctx));
        Responses.json(ctx, operations.ask(request), result -> reply(request, result));
    }

    /** Parses the request body for a management action. */
    static CustodyRequest read(CustodyWish action, byte[] body) {
        return new CustodyRequest(action, JsonBody.flag(JsonBody.read(body, FIELDS), "dryRun"));
    }

    /** Converts a result to the response body, or throws {@link ApiException} for a refusal. */
    static JsonNode reply(CustodyRequest request, CustodyResult result) {
        if (result instanceof CustodyResult.Told told) {
            return ApiJson.object()
                    .put("wish", request.wish().label())
                    .put("dryRun", request.dryRun())
                    .put("text", told.text());
        }
        throw new ApiException((Result.Refused) result);
    }
}
