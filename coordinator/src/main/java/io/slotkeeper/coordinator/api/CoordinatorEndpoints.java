package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.coordinator.group.GroupOperations;
import io.slotkeeper.coordinator.group.GroupOperations.GroupChange;
import io.slotkeeper.coordinator.group.GroupView;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.regex.Pattern;

/** Serves {@code /v1/coordinators}, which lists, adds and removes the coordinators of the group. */
record CoordinatorEndpoints(CoordinatorOperations operations, GroupOperations group, GroupView view) {
    private static final Pattern ADDRESS = Pattern.compile("[^\\s,=@]+:\\d{1,5}");

    private static final Pattern ID = Pattern.compile("[^\\s,=@]+");

    Future<JsonNode> list() {
        return group.list().map(all -> {
            ObjectNode json = ApiJson.object();
            ArrayNode coordinators = json.putArray("coordinators");
            for (var coordinator : all) {
                String id = coordinator.id();
                coordinators
                        .addObject()
                        .put("id", id)
                        .put("address", coordinator.address())
                        .put("votes", coordinator.votes())
                        .put(
                                "present",
                                view.members().stream()
                                        .noneMatch(member -> member.id().equals(id) && !member.present()))
                        .put("leads", operations.leader().equals(Optional.of(id)));
            }
            return json;
        });
    }

    Future<JsonNode> add(Caller caller, byte[] bytes) {
        JsonBody body = JsonBody.read(bytes, "id", "address");
        String id = text(body, "id", ID, "a name without whitespace, ',', '=' or '@'");
        String address = text(body, "address", ADDRESS, "host:port, the coordinator's Raft address");
        return request(caller, new GroupChange(id, Optional.of(address)), "the addition of coordinator " + id);
    }

    private static String text(JsonBody body, String field, Pattern pattern, String rule) {
        return body.text(field)
                .filter(pattern.asMatchPredicate())
                .orElseThrow(() -> ApiException.invalid("field " + field + " must be " + rule));
    }

    Future<JsonNode> remove(Caller caller, String id) {
        return request(caller, new GroupChange(id, Optional.empty()), "the removal of coordinator " + id);
    }

    private Future<JsonNode> request(Caller caller, GroupChange change, String action) {
        caller.requireAdmin(action);
        return group.request(change).map(result -> {
            result.refusal().ifPresent(code -> {
                caller.logRefusal(action, code.name());
                throw new ApiException(code, result.text());
            });
            // The response does not wait, because a removed coordinator exits.
            caller.recordChange(operations, "", action);
            return ApiJson.object().put("id", change.id()).put("text", result.text());
        });
    }
}
