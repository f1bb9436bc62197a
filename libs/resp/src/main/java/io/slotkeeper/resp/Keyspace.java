package io.slotkeeper.resp;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What {@code INFO keyspace} says. Valkey 9 may have several databases in cluster mode too, and {@code DBSIZE} counts only one.
 *
 * @param keys of all databases; on Redis 8 with those that it imports atomically or has yet to trim
 * @param otherDatabases those beside 0 that hold any
 */
public record Keyspace(long keys, List<Integer> otherDatabases) {
    private static final Pattern LINE = Pattern.compile("\ndb([0-9]{1,9}):keys=([1-9][0-9]{0,17})");

    public Keyspace {
        otherDatabases = List.copyOf(otherDatabases);
    }

    /** Passes over lines of another form. */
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
