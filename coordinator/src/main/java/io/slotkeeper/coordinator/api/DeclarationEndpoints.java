package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Serves {@code /v1/declared}: the managed ACL users, settings and function libraries, which are kept identical on all
 * nodes, or on those of one group. A group's token implies that group. Responses never contain passwords or password hashes.
 */
record DeclarationEndpoints(CoordinatorOperations operations) {
    private static final Set<String> FIELDS = Set.of(
            "user", "rules", "keepPasswords", "setting", "value", "function", "code", "remove", "force", "group");
    /**
     * For each kind of managed item: the JSON field with its name, its key prefix, and the JSON field with its value.
     */
    private static final List<Kind> KINDS = List.of(
            new Kind("user", Declared.USER, "rules"),
            new Kind("setting", Declared.SETTING, "value"),
            new Kind("function", Declared.FUNCTION, "code"));

    private static final String HASH = "#";

    private record Kind(String field, String prefix, String value) {}

    List<RestOperation> endpoints() {
        return List.of(
                RestOperation.get("/v1/declared", this::show),
                RestOperation.post("/v1/declared", ctx -> declare(ctx, false)),
                RestOperation.post("/v1/declared/check", ctx -> declare(ctx, true)));
    }

    private void declare(RoutingContext ctx, boolean dryRun) {
        Responses.json(
                ctx, HttpAccess.caller(ctx).submit(operations, request(ctx, dryRun)), MaintenanceEndpoints::reply);
    }

    private void show(RoutingContext ctx) {
        Declared all = operations.state().declared();
        Optional<String> group =
                QueryParameter.group(ctx).or(HttpAccess.caller(ctx).grant()::group);
        Declared declared = group.map(all::ofGroup).orElse(all);
        ObjectNode json = ApiJson.object().put("revision", all.revision());
        group.ifPresent(name -> json.put("group", name)
                .put("hasOwnEntries", !all.afterRemovalOf(name).equals(all)));
        ArrayNode users = json.putArray("users");
        declared.of(Declared.USER)
                .forEach((name, rules) -> users.addObject()
                        .put("name", name)
                        .put(
                                "rules",
                                words(rules, false)
                                        .filter(word -> !word.startsWith("!"))
                                        .collect(Collectors.joining(" ")))
                        .put("passwords", words(rules, true).count()));
        ArrayNode settings = json.putArray("settings");
        declared.of(Declared.SETTING)
                .forEach((name, value) -> settings.addObject().put("name", name).put("value", value));
        ArrayNode functions = json.putArray("functions");
        declared.of(Declared.FUNCTION)
                .forEach((name, code) -> functions.addObject().put("name", name).put("code", code));
        Responses.json(ctx, json);
    }

    private static Stream<String> words(String rules, boolean passwords) {
        return Arrays.stream(rules.split(" ", -1)).filter(word -> word.startsWith(HASH) == passwords);
    }

    private static MaintenanceRequest request(RoutingContext ctx, boolean dryRun) {
        JsonNode json = JsonBody.read(JsonBody.bytesOf(ctx), FIELDS);
        List<Kind> named = KINDS.stream()
                .filter(kind -> JsonBody.text(json, kind.field()).isPresent())
                .toList();
        if (named.size() != 1) {
            throw new ApiException(
                    ProblemCode.INVALID_REQUEST,
                    "specify exactly one user, setting or function library, e.g. {\"setting\":\"maxclients\",\"value\":\"5000\"}");
        }
        Kind kind = named.get(0);
        boolean remove = JsonBody.flag(json, "remove");
        JsonNode value = json.path(kind.value());
        if (remove == value.isTextual()) {
            throw new ApiException(
                    ProblemCode.INVALID_REQUEST, "specify either " + kind.value() + " as a string, or \"remove\":true");
        }
        String name = kind.prefix() + JsonBody.text(json, kind.field()).orElseThrow();
        return new MaintenanceRequest.Declare(
                ManagementEndpoints.group(json)
                        .or(HttpAccess.caller(ctx).grant()::group)
                        .map(group -> Declared.inGroup(group, name))
                        .orElse(name),
                remove ? Optional.empty() : Optional.of(value.textValue()),
                JsonBody.flag(json, "keepPasswords"),
                JsonBody.flag(json, "force"),
                dryRun);
    }
}
