package io.slotkeeper.transfer.lostwrites;

import io.slotkeeper.resp.DatabaseKey;
import java.util.HexFormat;

/** Shows binary data as {@code redis-cli} does, so that it stays text in a terminal. */
public final class QuotedText {
    private QuotedText() {}

    /** Escapes a text that has one character per byte. Every byte can be recovered from the result. */
    public static String of(String bytes) {
        StringBuilder text = new StringBuilder();
        bytes.chars().forEach(next -> {
            if (next == '\\') {
                text.append("\\\\");
            } else if (next < ' ' || next > '~') {
                text.append("\\x").append(HexFormat.of().toHexDigits((byte) next));
            } else {
                text.append((char) next);
            }
        });
        return text.toString();
    }

    /** Returns the key's name, with its database unless that is the first. */
    public static String of(DatabaseKey key) {
        return of(key.name()) + (key.database() == 0 ? "" : " (db " + key.database() + ")");
    }
}
