package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.bus.access.Role;
import io.slotkeeper.core.protocol.LostWrites;
import io.slotkeeper.core.protocol.LostWritesAction;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.MaintenanceResult;
import io.slotkeeper.core.request.Result;
import io.vertx.ext.web.RoutingContext;
import java.util.List;

/** Serves {@code /v1/lost-writes}. The files stay with the agents, and hold user data, so reading one needs the admin token. */
record LostWritesEndpoints(CoordinatorOperations operations) {

    List<RestOperation> endpoints() {
        return List.of(
                RestOperation.get("/v1/lost-writes", this::list),
                RestOperation.get("/v1/lost-writes/{id}/data", this::read),
                RestOperation.post(
                        "/v1/lost-writes/{id}/review", ctx -> access(ctx, LostWritesAction.REVIEW, 0, "text")),
                RestOperation.delete("/v1/lost-writes/{id}", ctx -> access(ctx, LostWritesAction.DISCARD, 0, "text")));
    }

    private void list(RoutingContext ctx) {
        String shard = ctx.queryParam("shard").stream().findFirst().orElse("");
        Responses.json(ctx, operations.submit(new MaintenanceRequest.ListLostWrites(shard)), result -> {
            ObjectNode json = ApiJson.object();
            ArrayNode records = json.putArray("records");
            text(result)
                    .lines()
                    .flatMap(line -> LostWrites.ofText(line).stream())
                    .forEach(saved -> add(records, saved));
            return json;
        });
    }

    private static void add(ArrayNode records, LostWrites saved) {
        ObjectNode json = records.addObject()
                .put("id", saved.id())
                .put("shard", saved.successor().shard())
                .put("atMillis", saved.atMillis())
                .put("writes", saved.writes())
                .put("keys", saved.keys())
                .put("exact", saved.exact())
                .put("reviewed", saved.reviewed())
                .put("text", saved.describe())
                .put("cut", saved.cut())
                .put("replicationId", saved.successor().replicationId())
                .put("forkOffset", saved.successor().forkOffset())
                .put("configEpoch", saved.successor().configEpoch());
        saved.gaps().forEach(json.putArray("gaps")::add);
    }

    private void read(RoutingContext ctx) {
        if (HttpAccess.caller(ctx).grant().role() != Role.ADMIN) {
            throw new ApiException(
                    ProblemCode.ADMIN_TOKEN_REQUIRED,
                    "lost writes are user data; reading them requires a token that is marked `admin`");
        }
        access(
                ctx,
                LostWritesAction.READ,
                QueryParameter.number(ctx, "offset", 0, Long.MAX_VALUE).orElse(0),
                "data");
    }

    private void access(RoutingContext ctx, LostWritesAction action, long offset, String field) {
        Responses.json(
                ctx,
                HttpAccess.caller(ctx)
                        .submit(
                                operations,
                                new MaintenanceRequest.AccessLostWrites(ctx.pathParam("id"), action, offset)),
                result -> ApiJson.object().put(field, text(result)));
    }

    private static String text(MaintenanceResult result) {
        if (result instanceof MaintenanceResult.Done done) {
            return done.text();
        }
        throw new ApiException((Result.Refused) result);
    }
}
