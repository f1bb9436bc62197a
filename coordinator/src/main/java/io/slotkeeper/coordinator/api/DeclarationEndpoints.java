package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Serves {@code /v1/declared}: the managed ACL users, settings and function libraries, which are kept identical on all
 * nodes, or on those of one group. A group's token implies that group. Responses never contain passwords or password hashes.
 */
record DeclarationEndpoints(CoordinatorOperations operations) {
    /**
     * For each kind of managed item: the JSON field with its name, its key prefix, and the JSON field with its value.
     */
    private static final List<Kind> KINDS = List.of(
            new Kind("user", Declared.USER, "rules"),
            new Kind("setting", Declared.SETTING, "value"),
            new Kind("function", Declared.FUNCTION, "code"));

    private static final String HASH = "#";

    private record Kind(String field, String prefix, String value) {}

    JsonNode show(RoutingContext ctx) {
        Declared all = operations.state().declared();
        Optional<String> group = RequestUrl.group(ctx).or(HttpAccess.caller(ctx).grant()::group);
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
        return json;
    }

    private static Stream<String> words(String rules, boolean passwords) {
        return Arrays.stream(rules.split(" ", -1)).filter(word -> word.startsWith(HASH) == passwords);
    }

    Future<JsonNode> declare(Caller caller, byte[] bytes, boolean dryRun) {
        JsonBody body = JsonBody.read(
                bytes,
                "user",
                "rules",
                "keepPasswords",
                "setting",
                "value",
                "function",
                "code",
                "remove",
                "force",
                "group");
        List<Kind> named = KINDS.stream()
                .filter(kind -> body.text(kind.field()).isPresent())
                .toList();
        if (named.size() != 1) {
            throw ApiException.invalid(
                    "specify exactly one user, setting or function library, e.g. {\"setting\":\"maxclients\",\"value\":\"5000\"}");
        }
        Kind kind = named.getFirst();
        Optional<String> value =
                Optional.ofNullable(body.json().path(kind.value()).textValue());
        if (body.flag("remove") == value.isPresent()) {
            throw ApiException.invalid("specify either " + kind.value() + " as a string, or \"remove\":true");
        }
        String name = kind.prefix() + body.text(kind.field()).orElseThrow();
        String key = body.group()
                .or(caller.grant()::group)
                .map(group -> Declared.inGroup(group, name))
                .orElse(name);
        return new MaintenanceEndpoints(operations)
                .submit(
                        caller,
                        () -> new MaintenanceRequest.Declare(
                                key, value, body.flag("keepPasswords"), body.flag("force"), dryRun));
    }
}
