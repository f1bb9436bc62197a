package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.core.request.MaintenanceResult;
import io.slotkeeper.core.request.Result;
import java.util.List;

/**
 * Serves {@code POST /v1/pause}, {@code /v1/resume}, {@code /v1/shards/{id}/reassign} and {@code /v1/nodes/{id}/drain}.
 */
record MaintenanceEndpoints(CoordinatorOperations operations) {
    List<RestOperation> endpoints() {
        return List.of(
                RestOperation.post(
                        "/v1/pause",
                        ctx -> Responses.json(
                                ctx,
                                HttpAccess.caller(ctx).submit(operations, MaintenanceBody.pause(JsonBody.bytesOf(ctx))),
                                MaintenanceEndpoints::reply)),
                RestOperation.post(
                        "/v1/resume",
                        ctx -> Responses.json(
                                ctx,
                                HttpAccess.caller(ctx)
                                        .submit(operations, MaintenanceBody.resume(JsonBody.bytesOf(ctx))),
                                MaintenanceEndpoints::reply)),
                RestOperation.post(
                        "/v1/shards/{id}/reassign",
                        ctx -> Responses.json(
                                ctx,
                                HttpAccess.caller(ctx)
                                        .submit(
                                                operations,
                                                MaintenanceBody.reassign(ctx.pathParam("id"), JsonBody.bytesOf(ctx))),
                                MaintenanceEndpoints::reply)),
                RestOperation.post(
                        "/v1/nodes/{id}/drain",
                        ctx -> Responses.json(
                                ctx,
                                HttpAccess.caller(ctx)
                                        .submit(
                                                operations,
                                                MaintenanceBody.drain(ctx.pathParam("id"), JsonBody.bytesOf(ctx))),
                                MaintenanceEndpoints::reply)));
    }

    /** Converts a result to the response body, or throws {@link ApiException} for a refusal. */
    static JsonNode reply(MaintenanceResult result) {
        if (result instanceof MaintenanceResult.Done done) {
            return ApiJson.maintenanceDone(done);
        }
        throw new ApiException((Result.Refused) result);
    }
}
