package io.slotkeeper.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.cli.CommandFailure;
import io.slotkeeper.cli.client.CoordinatorClient;
import io.slotkeeper.cli.client.ProblemException;
import io.slotkeeper.cli.node.NodeAccess;
import io.slotkeeper.cli.node.NodeLink;
import io.slotkeeper.cli.node.ShardNode;
import io.slotkeeper.cli.output.Json;
import io.slotkeeper.core.resp.Answer;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * What is declared for all nodes alike, as a backup keeps it.
 *
 * @param users by name: their rules, with the hashes of their passwords
 * @param settings by name
 * @param functions code of the libraries, by name
 */
public record Declarations(Map<String, String> users, Map<String, String> settings, Map<String, String> functions) {
    private static final String PATH = "/v1/declared";
    private static final Duration PATIENCE = Duration.ofSeconds(15);
    private static final int USER_WORDS = 3;
    private static final int MOST_ATTEMPTS = 10;

    /**
     * Asks for them. Coordinators tell no passwords, not even their hashes: those come from a node.
     *
     * @param listener hears when that is forbidden
     */
    static Declarations of(CoordinatorClient client, ShardNode node, NodeAccess access, Consumer<String> listener)
            throws IOException {
        JsonNode declared = Json.parse(client.get(PATH));
        Map<String, String> users = new TreeMap<>();
        if (!declared.path("users").isEmpty()) {
            try (NodeLink link = NodeLink.open(node, access)) {
                Answer list = link.ask("ACL", "LIST");
                if (list.isError()) {
                    listener.accept(
                            "Declared users are not saved: " + node + " refuses ACL LIST: " + list.text() + ".");
                }
                for (Answer line : list.elements()) {
                    String[] words = line.text().split(" ", USER_WORDS);
                    if (words.length == USER_WORDS) {
                        users.put(words[1], words[2]);
                    }
                }
            }
        }
        users.keySet().retainAll(values(declared.path("users"), "rules").keySet());
        return new Declarations(
                users, values(declared.path("settings"), "value"), values(declared.path("functions"), "code"));
    }

    /** One field of each element, by name. The text is kept exactly: the code of a library has line breaks. */
    static Map<String, String> values(JsonNode list, String field) {
        Map<String, String> values = new TreeMap<>();
        Json.elements(list)
                .forEach(each ->
                        values.put(each.path("name").asText(), each.path(field).asText()));
        return values;
    }

    /**
     * Declares them in another cluster.
     *
     * @param replace whether those of the same name are replaced, and not left as they are
     * @param listener hears of those that are refused
     */
    void restore(CoordinatorClient client, boolean replace, Consumer<String> listener) throws InterruptedException {
        JsonNode present = Json.parse(client.get(PATH));
        restore(client, "user", "rules", users, replace ? null : present.path("users"), listener);
        restore(client, "setting", "value", settings, replace ? null : present.path("settings"), listener);
        restore(client, "function", "code", functions, replace ? null : present.path("functions"), listener);
    }

    private static void restore(
            CoordinatorClient client,
            String kind,
            String field,
            Map<String, String> values,
            JsonNode kept,
            Consumer<String> listener)
            throws InterruptedException {
        Map<String, String> missing = new LinkedHashMap<>(values);
        if (kept != null) {
            missing.keySet().removeAll(values(kept, field).keySet());
        }
        for (Map.Entry<String, String> each : missing.entrySet()) {
            try {
                declare(client, Json.write(Map.of(kind, each.getKey(), field, each.getValue())));
            } catch (CommandFailure e) {
                listener.accept("The " + kind + " '" + each.getKey() + "' is not declared again: " + e.getMessage());
            }
        }
    }

    /** Agents that have just started take none for a moment. */
    private static void declare(CoordinatorClient client, String request) throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                client.post(PATH, request, PATIENCE);
                return;
            } catch (ProblemException e) {
                if (!e.code().equals("WRONG_STATE") || attempt == MOST_ATTEMPTS) {
                    throw e;
                }
                // A primary that is missing may be there by then.
                TimeUnit.SECONDS.sleep(1);
            }
        }
    }
}
