package io.slotkeeper.coordinator.api;

import io.slotkeeper.core.operation.Operations;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.OperationRequest.Action;
import io.slotkeeper.core.request.RefusalCode;
import io.vertx.ext.web.RoutingContext;
import java.util.List;

/** Serves {@code /v1/operations}, which lists, starts and controls operations. */
record OperationEndpoints(CoordinatorOperations operations) {
    List<RestOperation> endpoints() {
        return List.of(
                RestOperation.get(
                        "/v1/operations",
                        ctx -> Responses.json(
                                ctx,
                                operations.liveProgress(),
                                live -> OperationJson.list(operations.state().operations(), live))),
                RestOperation.post("/v1/operations", this::start),
                RestOperation.get("/v1/operations/{id}", this::show),
                RestOperation.delete("/v1/operations/{id}", ctx -> control(ctx, Action.ABORT)),
                RestOperation.post("/v1/operations/{id}/pause", ctx -> control(ctx, Action.PAUSE)),
                RestOperation.post("/v1/operations/{id}/resume", ctx -> control(ctx, Action.RESUME)),
                RestOperation.post("/v1/operations/{id}/throttle", ctx -> control(ctx, Action.THROTTLE)));
    }

    private void show(RoutingContext ctx) {
        long id = id(ctx);
        Responses.json(ctx, operations.liveProgress(), live -> {
            Operations all = operations.state().operations();
            return all.find(id)
                    .map(operation -> OperationJson.operation(all, operation, live))
                    .orElseThrow(() -> new ApiException(
                            RefusalCode.UNKNOWN_OPERATION, "there is no operation " + id + "; see /v1/operations"));
        });
    }

    private void start(RoutingContext ctx) {
        OperationRequest request = OperationBody.start(JsonBody.bytesOf(ctx));
        Responses.json(
                ctx,
                operations
                        .overview()
                        .compose(before -> HttpAccess.caller(ctx)
                                .submit(operations, request)
                                .map(result -> ApiJson.withWarnings(
                                        OperationJson.reply(operations.state().operations(), result), before))),
                answer -> answer);
    }

    private void control(RoutingContext ctx, Action action) {
        byte[] body = ctx.body() == null ? new byte[0] : JsonBody.bytesOf(ctx);
        operate(ctx, OperationBody.control(id(ctx), action, body));
    }

    private void operate(RoutingContext ctx, OperationRequest request) {
        Responses.json(
                ctx,
                HttpAccess.caller(ctx).submit(operations, request),
                result -> OperationJson.reply(operations.state().operations(), result));
    }

    private static long id(RoutingContext ctx) {
        String given = ctx.pathParam("id");
        if (!given.matches("[0-9]{1,18}")) {
            throw new ApiException(
                    RefusalCode.UNKNOWN_OPERATION, "'" + given + "' is not an operation ID; see /v1/operations");
        }
        return Long.parseLong(given);
    }
}
