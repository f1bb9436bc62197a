package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.bus.access.Role;
import io.slotkeeper.core.protocol.LostWrites;
import io.slotkeeper.core.protocol.LostWritesAction;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.MaintenanceResult;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;

/** Serves {@code /v1/lost-writes}. The files stay with the agents, and hold user data, so reading one needs the admin token. */
record LostWritesEndpoints(CoordinatorOperations operations) {

    Future<JsonNode> list(RoutingContext ctx) {
        String shard = ctx.queryParam("shard").stream().findFirst().orElse("");
        return operations.submit(new MaintenanceRequest.ListLostWrites(shard)).map(result -> {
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

    Future<JsonNode> read(RoutingContext ctx) {
        if (HttpAccess.caller(ctx).grant().role() != Role.ADMIN) {
            throw new ApiException(
                    ProblemCode.ADMIN_TOKEN_REQUIRED,
                    "lost writes are user data; reading them requires a token that is marked `admin`");
        }
        return access(
                ctx,
                LostWritesAction.READ,
                RequestUrl.number(ctx, "offset", 0, Long.MAX_VALUE).orElse(0));
    }

    Future<JsonNode> access(RoutingContext ctx, LostWritesAction action, long offset) {
        return HttpAccess.caller(ctx)
                .submit(operations, new MaintenanceRequest.AccessLostWrites(ctx.pathParam("id"), action, offset))
                .map(result -> ApiJson.object().put(action == LostWritesAction.READ ? "data" : "text", text(result)));
    }

    private static String text(MaintenanceResult result) {
        return ((MaintenanceResult.Done) ApiException.unlessRefused(result)).text();
    }
}
