package io.slotkeeper.transfer.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.core.settings.AclRules;
import io.slotkeeper.core.settings.Sizes;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.DataScope;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The managed users, settings and functions of a cluster, as the manifest stores them.
 *
 * @param users ACL rules with password hashes, by name
 * @param settings values by name
 * @param functions library code by name
 */
public record SavedDeclarations(
        Map<String, String> users, Map<String, String> settings, Map<String, String> functions) {
    static final SavedDeclarations NONE = new SavedDeclarations(Map.of(), Map.of(), Map.of());
    static final String PATH = "/v1/declared";

    private static final Pattern PASSWORD_HASH = Pattern.compile("(?<=^| )#[0-9a-f]{64}( |$)");

    public SavedDeclarations {
        users = Objects.requireNonNullElse(users, Map.of());
        settings = Objects.requireNonNullElse(settings, Map.of());
        functions = Objects.requireNonNullElse(functions, Map.of());
    }

    /**
     * Reads the managed users, settings and functions of a cluster. Coordinators never reveal password hashes, so the
     * users come from a node.
     */
    static SavedDeclarations of(DataScope data, ShardNode node, NodeAccess access, Consumer<String> listener)
            throws IOException {
        SavedDeclarations declared = parse(query(data));
        if (declared.users.isEmpty()) {
            return declared;
        }
        Map<String, String> users = new TreeMap<>();
        try (NodeLink link = NodeLink.open(node, access)) {
            ServerReply list = link.ask("ACL", "LIST");
            users.putAll(AclRules.usersIn(list.elements().stream().map(ServerReply::text)));
            users.keySet().retainAll(declared.users.keySet());
            Set<String> missing = minus(declared.users, users.keySet()).keySet();
            if (!missing.isEmpty()) {
                listener.accept("Warning: the managed users " + String.join(", ", missing) + " are not saved, because "
                        + node + (list.isError() ? " refuses ACL LIST: " + list.text() : " does not have them") + ".");
            }
        }
        return new SavedDeclarations(users, declared.settings, declared.functions);
    }

    /** Asks for the entries that apply to a cluster or group. */
    static String query(DataScope data) {
        return data.client()
                .get(PATH + data.group().map(group -> "?group=" + group).orElse(""));
    }

    /** Parses the response of {@value #PATH}. The text is kept exactly, including the line breaks of libraries. */
    static SavedDeclarations parse(String response) {
        JsonNode declared = Json.parse(response);
        return new SavedDeclarations(
                values(declared.path("users"), "rules"),
                values(declared.path("settings"), "value"),
                values(declared.path("functions"), "code"));
    }

    private static Map<String, String> values(JsonNode list, String field) {
        Map<String, String> values = new TreeMap<>();
        Json.elements(list)
                .forEach(each ->
                        values.put(each.path("name").asText(), each.path(field).asText()));
        return values;
    }

    SavedDeclarations withoutPasswordHashes() {
        Map<String, String> redacted = new TreeMap<>(users);
        redacted.replaceAll(
                (name, rules) -> PASSWORD_HASH.matcher(rules).replaceAll("").strip());
        return new SavedDeclarations(redacted, settings, functions);
    }

    SavedDeclarations without(Set<String> settingNames) {
        return new SavedDeclarations(users, minus(settings, settingNames), functions);
    }

    /** Returns a copy without the names that {@code other} has. */
    SavedDeclarations minus(SavedDeclarations other) {
        return new SavedDeclarations(
                minus(users, other.users.keySet()),
                minus(settings, other.settings.keySet()),
                minus(functions, other.functions.keySet()));
    }

    /** Returns a copy without the entries that {@code other} has with the same value. */
    SavedDeclarations differingFrom(SavedDeclarations other) {
        return new SavedDeclarations(
                differing(users, other.users),
                differing(settings, other.settings),
                differing(functions, other.functions));
    }

    private static Map<String, String> differing(Map<String, String> values, Map<String, String> others) {
        Map<String, String> rest = new TreeMap<>(values);
        rest.entrySet().removeAll(others.entrySet());
        return rest;
    }

    private static Map<String, String> minus(Map<String, String> values, Set<String> names) {
        Map<String, String> rest = new TreeMap<>(values);
        rest.keySet().removeAll(names);
        return rest;
    }

    /**
     * Takes damaged library code from the RDBs instead. Release 0.2.0 wrote the line breaks of libraries into the
     * manifest as {@code ?}.
     */
    SavedDeclarations repairedFrom(List<byte[]> libraries) {
        Map<String, String> repaired = new TreeMap<>(functions);
        LibraryLoader.byName(libraries)
                .forEach((name, raw) -> repaired.computeIfPresent(
                        name,
                        (same, code) -> code.contains("\n")
                                ? code
                                : new String(raw.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8)));
        return new SavedDeclarations(users, settings, repaired);
    }

    /** Returns the managed {@code maxmemory} in bytes, or 0 if there is none. */
    long maxmemory() {
        return Sizes.bytes(settings.getOrDefault("maxmemory", "0")).orElse(0);
    }
}
