package io.slotkeeper.transfer.node;

import java.nio.charset.StandardCharsets;

/** Formats key names for messages. A key may contain any bytes and have any length. */
public final class KeyText {
    private static final int MAX_LENGTH = 100;

    private KeyText() {}

    /** Returns the name as one line without control characters, truncated if it is long. */
    public static String of(byte[] key) {
        String text = new String(key, StandardCharsets.UTF_8).replaceAll("\\p{Cntrl}", "?");
        return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH) + "…";
    }
}
