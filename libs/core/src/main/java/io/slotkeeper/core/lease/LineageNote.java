package io.slotkeeper.core.lease;

import io.slotkeeper.core.protocol.Lineage;
import java.util.List;

/**
 * The history marker, which stores a {@link Lineage} inside the node's data. The marker is the code of a function
 * library that has no side effects.
 */
public final class LineageNote {
    /** The name of the function library that holds the marker. */
    public static final String LIBRARY = "slotkeeper";

    private LineageNote() {}

    /** Returns the Redis command that writes the marker, as a list of arguments. */
    public static List<String> command(Lineage lineage) {
        String code = "#!lua name=" + LIBRARY + "\n"
                + "-- Slotkeeper notes here how new this data is, so that old data never replaces newer.\n"
                + "redis.register_function('slotkeeper_lineage', function() return '" + lineage.text() + "' end)";
        return List.of("FUNCTION", "LOAD", "REPLACE", code);
    }

    /** Returns the number of bytes by which that command advances the replication offset. */
    public static long bytes(Lineage lineage) {
        List<String> words = command(lineage);
        long bytes = ("*" + words.size() + "\r\n").length();
        for (String word : words) {
            bytes += ("$" + word.length() + "\r\n" + word + "\r\n").length();
        }
        return bytes;
    }
}
