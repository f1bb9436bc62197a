package io.slotkeeper.agent.node;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One answer of the node: a text or a number, an array, nil, or an error. Nobody changes what it gives away. */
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

    /** A text, or the digits of a number. */
    public static NodeReply of(byte[] text) {
        return new NodeReply(text, List.of(), "");
    }

    static NodeReply of(List<NodeReply> elements) {
        return new NodeReply(NO_BYTES, elements, "");
    }

    public static NodeReply error(String text) {
        return new NodeReply(NO_BYTES, List.of(), text.isEmpty() ? "ERR unknown error" : withoutArguments(text));
    }

    /** The error as Redis words it, code first; empty when it is none. */
    public String error() {
        return error;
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

    /** Whether it is nil or an error. */
    public boolean isAbsent() {
        return this == NIL || isError();
    }

    /** The bytes of a text, none for anything else. */
    public byte[] bytes() {
        return bytes;
    }

    /** The text, empty for nil, errors and arrays. */
    public String text() {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** The number, 0 for nil and errors. */
    public long number() {
        return isAbsent() ? 0 : Long.parseLong(text());
    }

    /** Number of elements of an array, 0 for anything else. */
    public int size() {
        return elements.size();
    }

    /** The elements of an array, none for anything else. */
    public List<NodeReply> elements() {
        return elements;
    }

    /** An element of an array. */
    public NodeReply element(int index) {
        return elements.get(index);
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
