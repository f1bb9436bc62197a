package io.slotkeeper.agent.node;

import io.vertx.redis.client.Response;
import io.vertx.redis.client.ResponseType;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * One answer of the node.
 *
 * @param value what it said; absent for an error and for nil
 * @param error the error as Redis words it, code first; empty when it is none
 */
public record NodeReply(Optional<Response> value, String error) {
    public NodeReply {
        Objects.requireNonNull(value);
        Objects.requireNonNull(error);
    }

    static NodeReply of(Response response) {
        return response != null && response.type() == ResponseType.ERROR
                ? error(response.toString())
                : new NodeReply(Optional.ofNullable(response), "");
    }

    public static NodeReply error(String text) {
        return new NodeReply(Optional.empty(), text.isEmpty() ? "ERR unknown error" : withoutArguments(text));
    }

    /** A server that does not know a command repeats its arguments, and one of them may be a password. */
    public static String withoutArguments(String error) {
        int arguments = error.indexOf(", with args beginning with");
        return arguments < 0 ? error : error.substring(0, arguments);
    }

    /** Whether the node refused the command. */
    public boolean isError() {
        return !error.isEmpty();
    }

    /** Whether the node refused the command with this code, for example {@code LOADING}. */
    public boolean isError(String code) {
        return error.equals(code) || error.startsWith(code + " ");
    }

    /** The text, empty for nil and errors. */
    public String text() {
        return value.map(Response::toString).orElse("");
    }

    /** The number, 0 for nil and errors. */
    public long number() {
        return value.map(Response::toLong).orElse(0L);
    }

    /** Number of elements of an array, 0 for anything else. */
    public int size() {
        return value.filter(reply -> reply.type() == ResponseType.MULTI && reply.isArray())
                .map(Response::size)
                .orElse(0);
    }

    /** An element of an array. */
    public NodeReply element(int index) {
        return of(value.orElseThrow().get(index));
    }

    /** The values by name of an array in which names and values follow each other. */
    public Map<String, String> fields() {
        Map<String, String> fields = new HashMap<>();
        for (int i = 0; i + 1 < size(); i += 2) {
            fields.put(element(i).text(), element(i + 1).text());
        }
        return fields;
    }
}
