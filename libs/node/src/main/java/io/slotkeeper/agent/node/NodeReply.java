package io.slotkeeper.agent.node;

import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * One reply from the node: a string, a number, an array, nil or an error. Callers must not modify the returned arrays
 * and lists.
 */
public final class NodeReply {
    private static final byte[] NO_BYTES = {};

    static final NodeReply NIL = new NodeReply(NO_BYTES, List.of(), "");

    private final byte[] bytes;
    private final List<NodeReply> elements;
    private final String error;

    private NodeReply(byte[] bytes, List<NodeReply> elements, String error) {
        this.bytes = bytes;
        this.elements = elements;
        this.error = error;
    }

    /** Returns a reply that holds a string or the digits of a number. */
    public static NodeReply of(byte[] text) {
        return new NodeReply(text, List.of(), "");
    }

    public static NodeReply of(List<NodeReply> elements) {
        return new NodeReply(NO_BYTES, elements, "");
    }

    public static NodeReply error(String text) {
        return new NodeReply(NO_BYTES, List.of(), text.isEmpty() ? "ERR unknown error" : withoutArguments(text));
    }

    /** Returns the error as Redis sent it, starting with its code; empty if the reply is not an error. */
    public String error() {
        return error;
    }

    /** Removes the arguments that a server echoes for an unknown command, because they may include a password. */
    public static String withoutArguments(String error) {
        int arguments = error.indexOf(", with args beginning with");
        return arguments < 0 ? error : error.substring(0, arguments);
    }

    /** Returns whether the node rejected the command. */
    public boolean isError() {
        return !error.isEmpty();
    }

    /** Returns whether the node rejected the command with the given code, for example {@code LOADING}. */
    public boolean isError(String code) {
        return error.equals(code) || error.startsWith(code + " ");
    }

    /** Returns whether the node runs a long script or loads its data. Such an error is transient, and unrelated to the command. */
    public boolean isBusy() {
        return isError("BUSY") || isError("LOADING");
    }

    /** Returns whether the reply is nil or an error. */
    public boolean isAbsent() {
        return this == NIL || isError();
    }

    /** Returns the bytes of a string reply; empty for nil, errors and arrays. */
    public byte[] bytes() {
        return bytes;
    }

    /** Returns the reply as text; empty for nil, errors and arrays. */
    public String text() {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Returns the reply as a number; 0 for nil and errors. */
    public long number() {
        return isAbsent() ? 0 : Long.parseLong(text());
    }

    /** Returns whether this reply to {@code PTTL} shows that the key does not exist. */
    public boolean isMissingKey() {
        return number() == -2;
    }

    /** Returns the number of elements of an array; 0 for any other reply. */
    public int size() {
        return elements.size();
    }

    /** Returns the elements of an array; empty for any other reply. */
    public List<NodeReply> elements() {
        return elements;
    }

    /** Returns one element of an array. */
    public NodeReply element(int index) {
        return elements.get(index);
    }

    /** Returns the value that follows a name in an array of alternating names and values. */
    public Optional<NodeReply> field(String name) {
        return IntStream.range(0, size() / 2)
                .filter(i -> element(2 * i).text().equals(name))
                .mapToObj(i -> element(2 * i + 1))
                .findFirst();
    }

    /** Converts an array of alternating names and values to a map. */
    public Map<String, String> fields() {
        Map<String, String> fields = new HashMap<>();
        for (int i = 0; i + 1 < size(); i += 2) {
            fields.put(element(i).text(), element(i + 1).text());
        }
        return fields;
    }

    /** Returns the fields of a reply to {@code INFO}; none for an error. */
    public InfoReply info() {
        return InfoReply.parse(text());
    }

    /** Returns the value from a reply to {@code CONFIG GET} for one setting; empty if the node has rejected it or lacks the setting. */
    public String setting() {
        return size() == 2 ? element(1).text() : "";
    }

    /** Returns the first error among the replies. */
    public static Optional<String> firstError(List<NodeReply> replies) {
        return replies.stream().filter(NodeReply::isError).findFirst().map(NodeReply::error);
    }

    /** Fails with a description of the first error among the replies, or among those of a transaction. */
    public static Future<List<NodeReply>> requireAccepted(
            List<NodeReply> replies, UnaryOperator<String> describeError) {
        Optional<String> error = firstError(replies)
                .or(() -> replies.stream()
                        .flatMap(reply -> firstError(reply.elements).stream())
                        .findFirst());
        return error.isPresent()
                ? Future.failedFuture(describeError.apply(error.get()))
                : Future.succeededFuture(replies);
    }
}
