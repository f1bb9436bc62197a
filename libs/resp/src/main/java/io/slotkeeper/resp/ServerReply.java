package io.slotkeeper.resp;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A RESP2 reply read from a server: a simple string, error, integer, bulk string or array. Callers must not modify the
 * returned byte arrays.
 *
 * @param type the RESP type byte
 * @param isNil whether the reply is nil, as for a key that does not exist
 * @param elements the elements of an array; empty for other types
 */
@SuppressWarnings("ArrayRecordComponent") // Replies are never compared, and values are too large to copy.
public record ServerReply(char type, byte[] bytes, boolean isNil, List<ServerReply> elements) {
    private static final char ERROR = '-';

    /** Creates a reply that is not an array, from its RESP type byte and its content. */
    public static ServerReply scalar(char type, byte[] bytes) {
        return new ServerReply(type, bytes, false, List.of());
    }

    static ServerReply array(List<ServerReply> elements) {
        return new ServerReply('*', new byte[0], false, List.copyOf(elements));
    }

    /** Returns a nil bulk string or nil array. */
    static ServerReply nil() {
        return new ServerReply('$', new byte[0], true, List.of());
    }

    public boolean isError() {
        return type == ERROR;
    }

    public String text() {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Returns the value of an integer or a numeric string, or -1 for any other reply. */
    public long integer() {
        String text = text();
        return !isError() && text.matches("-?[0-9]{1,18}") ? Long.parseLong(text) : -1;
    }

    /** Returns the first word of an error; empty for other types. */
    public String errorCode() {
        return isError() ? text().split(" ", 2)[0] : "";
    }

    /** Returns the value of a {@code name:value} line in an {@code INFO} reply; empty if the field is missing. */
    public String infoField(String name) {
        return text().lines()
                .filter(field -> field.startsWith(name + ":"))
                .map(field -> field.substring(name.length() + 1).strip())
                .findFirst()
                .orElse("");
    }

    /** Returns the value of a numeric {@code INFO} field, or -1 if the field is missing or not numeric. */
    public long infoNumber(String name) {
        String value = infoField(name);
        return value.matches("[0-9]{1,18}") ? Long.parseLong(value) : -1;
    }

    /**
     * Returns the value in a {@code CONFIG GET} reply for one setting; empty if the server did not return the setting.
     */
    public String configValue() {
        return elements.size() == 2 ? elements.get(1).text() : "";
    }

    /** Returns the reply's first RESP line. A bulk string shows its content instead of its length. */
    @Override
    public String toString() {
        return type + (isNil ? "-1" : type == '*' ? Integer.toString(elements.size()) : text());
    }
}
