package io.slotkeeper.core.safety;

import java.util.List;

/**
 * The history marker, which stores a {@link ReplicationHistory} inside the node's data. The marker is the code of a function
 * library that has no side effects.
 */
public final class HistoryMarker {
    /** The name of the function library that holds the marker. */
    public static final String LIBRARY = "slotkeeper";

    private HistoryMarker() {}

    /** Returns the Redis command that writes the marker, as a list of arguments. */
    public static List<String> command(ReplicationHistory history) {
        return List.of("FUNCTION", "LOAD", "REPLACE", code(history));
    }

    /** Returns the code of the library, which is the last argument of that command. */
    public static String code(ReplicationHistory history) {
        return "#!lua name=" + LIBRARY + "\n"
                + "-- Slotkeeper notes here how new this data is, so that old data never replaces newer.\n"
                + "redis.register_function('slotkeeper_lineage', function() return '" + history.text() + "' end)";
    }

    /** Returns the number of bytes by which that command advances the replication offset. */
    public static long bytes(ReplicationHistory history) {
        List<String> arguments = command(history);
        long bytes = ("*" + arguments.size() + "\r\n").length();
        for (String argument : arguments) {
            bytes += ("$" + argument.length() + "\r\n" + argument + "\r\n").length();
        }
        return bytes;
    }
}
