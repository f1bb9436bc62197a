package io.slotkeeper.core.lease;

import io.slotkeeper.core.protocol.Lineage;
import java.util.List;

/** How a {@link Lineage} stands in the data: as the code of a function library that does nothing. */
public final class LineageNote {
    /** The function library with the note. */
    public static final String LIBRARY = "slotkeeper";

    private LineageNote() {}

    /** The words of the command that notes it. */
    public static List<String> command(Lineage lineage) {
        String code = "#!lua name=" + LIBRARY + "\n"
                + "-- Slotkeeper notes here how new this data is, so that old data never replaces newer.\n"
                + "redis.register_function('slotkeeper_lineage', function() return '" + lineage.text() + "' end)";
        return List.of("FUNCTION", "LOAD", "REPLACE", code);
    }

    /** How far that command moves the replication offset. */
    public static long bytes(Lineage lineage) {
        List<String> words = command(lineage);
        long bytes = ("*" + words.size() + "\r\n").length();
        for (String word : words) {
            bytes += ("$" + word.length() + "\r\n" + word + "\r\n").length();
        }
        return bytes;
    }
}
