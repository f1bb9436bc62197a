package io.slotkeeper.core.safety;

import java.util.Comparator;

/**
 * How far an AOF goes beyond its last history marker. It counts commands, because an AOF stores no replication offset, and its
 * bytes differ between nodes.
 *
 * <p>A restarted primary appends deletions of expired keys by itself. Deletions at the end therefore only break a tie.
 *
 * @param writes the commands after the marker, up to the last one that is not a deletion
 * @param deletions the deletions that follow
 */
public record AofEnd(long writes, long deletions) implements Comparable<AofEnd> {
    /** The marker is the last command. */
    public static final AofEnd AT_MARKER = new AofEnd(0, 0);

    private static final Comparator<AofEnd> ORDER =
            Comparator.comparingLong(AofEnd::writes).thenComparingLong(AofEnd::deletions);

    /** Returns the end after one more command. */
    public AofEnd followedBy(boolean deletion) {
        return deletion ? new AofEnd(writes, deletions + 1) : new AofEnd(writes + deletions + 1, 0);
    }

    @Override
    public int compareTo(AofEnd other) {
        return ORDER.compare(this, other);
    }
}
