package io.slotkeeper.admin;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Helpers for the coordinator's JSON responses. Missing fields read as empty, because an older coordinator may not send
 * them.
 */
public final class Json {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final int SHORT_ID_LENGTH = 8;

    private Json() {}

    /**
     * Parses a response.
     *
     * @throws CommandFailure if the response is not JSON
     */
    public static JsonNode parse(String body) {
        try {
            return MAPPER.readTree(body);
        } catch (JsonProcessingException e) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "The response is not JSON. Check that --coordinator points to a Slotkeeper coordinator.",
                    e);
        }
    }

    /** Serializes maps, lists, strings and numbers as JSON. */
    public static String write(Object value) {
        try {
            return MAPPER.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("cannot serialize as JSON: " + value.getClass(), e);
        }
    }

    /** Returns an empty object, for a request or for JSON output. */
    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    /** Returns the sentence with which a response describes its outcome. */
    public static String sentence(String response) {
        return text(parse(response).path("text"));
    }

    /** Returns whether a status, or a shard of it, is about servers without cluster mode. */
    public static boolean isStandalone(JsonNode node) {
        return text(node.path("mode")).equals("standalone");
    }

    /** Returns the elements of an array; empty if the array is missing. */
    public static Stream<JsonNode> elements(JsonNode array) {
        return array.valueStream();
    }

    /**
     * Returns a string, number or boolean as text, with control characters replaced by {@code ?}. Returns an empty
     * string for a missing or null value.
     */
    public static String text(JsonNode node) {
        return node.asText("").replaceAll("\\p{Cntrl}", "?");
    }

    /** Returns the {@code host:port} of a node, or {@code -} if there is no node. */
    public static String address(JsonNode node) {
        return node.hasNonNull("host") ? text(node.get("host")) + ":" + text(node.path("port")) : "-";
    }

    /** Returns the first eight characters of a node's ID. */
    public static String shortId(JsonNode node) {
        String id = text(node.path("id"));
        return id.substring(0, Math.min(SHORT_ID_LENGTH, id.length()));
    }

    /** Formats slot ranges as {@code 0-5460 7000}. */
    public static String slots(JsonNode ranges) {
        return elements(ranges)
                .map(range -> range.path(0).asText()
                        + (range.path(0).equals(range.path(1))
                                ? ""
                                : "-" + range.path(1).asText()))
                .collect(Collectors.joining(" "));
    }

    /** Returns the number of slots in the ranges. */
    public static int slotCount(JsonNode ranges) {
        return elements(ranges)
                .mapToInt(range -> range.path(1).asInt() - range.path(0).asInt() + 1)
                .sum();
    }
}
