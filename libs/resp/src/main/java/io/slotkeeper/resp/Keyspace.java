package io.slotkeeper.resp;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parsed output of {@code INFO keyspace}. Valkey 9 can have several databases in cluster mode, and {@code DBSIZE}
 * counts only one.
 *
 * @param keys the keys in all databases. On Redis 8 this includes keys that are being imported atomically or have not
 *     been trimmed yet
 * @param otherDatabases the non-empty databases other than 0
 */
public record Keyspace(long keys, List<Integer> otherDatabases) {
    private static final Pattern LINE = Pattern.compile("\ndb([0-9]{1,9}):keys=([1-9][0-9]{0,17})");

    public Keyspace {
        otherDatabases = List.copyOf(otherDatabases);
    }

    /** Parses the output, and ignores lines in any other format. */
    public static Keyspace parse(String info) {
        long keys = 0;
        List<Integer> others = new ArrayList<>();
        for (Matcher line = LINE.matcher(info); line.find(); ) {
            keys += Long.parseLong(line.group(2));
            int database = Integer.parseInt(line.group(1));
            if (database != 0) {
                others.add(database);
            }
        }
        return new Keyspace(keys, others);
    }
}
