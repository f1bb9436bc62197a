package io.slotkeeper.transfer.node;

import java.nio.charset.StandardCharsets;

/** A key's name for people: keys are any bytes, and of any length. */
public final class KeyText {
    private static final int MOST = 100;

    private KeyText() {}

    /** One line without control characters. */
    public static String of(byte[] key) {
        String text = new String(key, StandardCharsets.UTF_8).replaceAll("\\p{Cntrl}", "?");
        return text.length() <= MOST ? text : text.substring(0, MOST) + "…";
    }
}
