package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.coordinator.group.GroupChange;
import io.slotkeeper.coordinator.group.GroupChangeResult;
import io.slotkeeper.coordinator.group.GroupOperations;
import io.slotkeeper.coordinator.group.GroupView;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Serves {@code /v1/coordinators}, which lists, adds and removes the coordinators of the group. */
final class CoordinatorEndpoints {
    private static final Set<String> FIELDS = Set.of("id", "address");
    private static final Pattern ADDRESS = Pattern.compile("[^\\s,=@]+:\\d{1,5}");
    private static final Pattern ID = Pattern.compile("[^\\s,=@]+");

    private final GroupOperations group;
    private final GroupView view;
    private final CoordinatorOperations operations;

    CoordinatorEndpoints(ApiServices services) {
        this.group = services.groupOperations();
        this.view = services.group();
        this.operations = services.operations();
    }

    List<RestOperation> endpoints() {
        return List.of(
                RestOperation.get("/v1/coordinators", this::list),
                RestOperation.post("/v1/coordinators", this::add),
                RestOperation.delete("/v1/coordinators/{id}", this::remove));
    }

    private void list(RoutingContext ctx) {
        Responses.json(ctx, group.list(), all -> {
            ObjectNode json = ApiJson.object();
            ArrayNode coordinators = json.putArray("coordinators");
            all.forEach(coordinator -> coordinators
                    .addObject()
                    .put("id", coordinator.id())
                    .put("address", coordinator.address())
                    .put("votes", coordinator.votes())
                    .put(
                            "present",
                            view.members().stream()
                                    .noneMatch(member -> member.id().equals(coordinator.id()) && !member.present()))
                    .put(
                            "leads",
                            operations.leader().filter(coordinator.id()::equals).isPresent()));
            return json;
        });
    }

    private void add(RoutingContext ctx) {
        JsonNode body = JsonBody.read(JsonBody.bytesOf(ctx), FIELDS);
        GroupChange change = new GroupChange(
                text(body, "id", ID, "a name without whitespace, ',', '=' or '@'"),
                Optional.of(text(body, "address", ADDRESS, "host:port, the coordinator's Raft address")));
        request(ctx, change);
    }

    private static String text(JsonNode body, String field, Pattern pattern, String rule) {
        return JsonBody.text(body, field)
                .filter(value -> pattern.matcher(value).matches())
                .orElseThrow(
                        () -> new ApiException(ProblemCode.INVALID_REQUEST, "field " + field + " must be " + rule));
    }

    private void remove(RoutingContext ctx) {
        GroupChange change = new GroupChange(ctx.pathParam("id"), Optional.empty());
        request(ctx, change);
    }

    private void request(RoutingContext ctx, GroupChange change) {
        Caller caller = HttpAccess.caller(ctx);
        String action = (ctx.request().method().equals(HttpMethod.POST) ? "the addition" : "the removal")
                + " of coordinator " + change.id();
        if (!caller.mayChange(Optional.empty())) {
            throw caller.forbid(action);
        }
        Responses.json(ctx, group.request(change), result -> {
            // The response does not wait, because a removed coordinator exits.
            result.refusal()
                    .ifPresentOrElse(
                            code -> caller.logRefusal(action, code.name()),
                            () -> caller.recordChange(operations, "", action));
            return reply(change, result);
        });
    }

    private static JsonNode reply(GroupChange change, GroupChangeResult result) {
        result.refusal().ifPresent(code -> {
            throw new ApiException(code, result.text());
        });
        return ApiJson.object().put("id", change.id()).put("text", result.text());
    }
}
