package io.slotkeeper.core.safety;

/**
 * How far an AOF goes beyond its last history marker. It counts commands, because an AOF stores no replication offset, and its
 * bytes differ between nodes.
 *
 * <p>A restarted primary appends deletions of expired keys by itself, which say nothing about the age of its data. The count is
 * therefore a range.
 *
 * @param writes the commands after the marker that are certainly the shard's
 * @param uncertain the deletions that follow, each of which may be a client's or that of a restarted process
 */
public record AofEnd(long writes, long uncertain) {

    /** The marker is the last command. */
    public static final AofEnd AT_MARKER = new AofEnd(0, 0);

    /** Returns this end without that many deletions, which the running process is known to have appended. */
    public AofEnd withoutOwnDeletions(long deletions) {
        return new AofEnd(writes, Math.max(0, uncertain - deletions));
    }

    /** Returns the end of an AOF to which no process has appended anything by itself. */
    public AofEnd asReplicated() {
        return new AofEnd(writes + uncertain, 0);
    }

    /** Compares two AOFs that have the same last marker. */
    Position.Contained contains(AofEnd other) {
        if (writes >= other.writes + other.uncertain) {
            return Position.Contained.YES;
        }
        return writes + uncertain < other.writes ? Position.Contained.NO : Position.Contained.UNKNOWN;
    }
}
