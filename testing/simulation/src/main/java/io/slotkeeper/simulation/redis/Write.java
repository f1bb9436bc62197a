package io.slotkeeper.simulation.redis;

/**
 * An acknowledged write, linked to the writes that the node held before it. A data set is therefore represented by its
 * last write. Writes are compared by identity.
 */
public final class Write {
    private final long number;
    private final Write before;
    private final boolean foreign;
    private boolean marked;

    /** Creates the write that follows a data set; null stands for the empty data set. */
    public Write(Write before) {
        this(before, before != null && before.foreign);
    }

    private Write(Write before, boolean foreign) {
        this.foreign = foreign;
        this.number = before == null ? 1 : before.number + 1;
        this.before = before;
    }

    /** Returns the position in the chain of writes, from 1. */
    public long number() {
        return number;
    }

    /** Returns the previous write; null for the first. */
    public Write before() {
        return before;
    }

    /** Records that a history marker follows this write. */
    public void mark() {
        marked = true;
    }

    boolean isMarked() {
        return marked;
    }

    /** Returns whether a data set contains all writes of another. */
    public static boolean holds(Write dataSet, Write other) {
        Write last = dataSet;
        while (last != null && other != null && last.number > other.number) {
            last = last.before;
        }
        return other == null || last == other;
    }

    /** Returns the last write that both data sets contain; null if there is none. */
    public static Write common(Write one, Write other) {
        Write a = one;
        Write b = other;
        while (a != b) {
            if (b == null || (a != null && a.number >= b.number)) {
                a = a.before;
            } else {
                b = b.before;
            }
        }
        return a;
    }

    @Override
    public String toString() {
        return "write " + number;
    }

    /** Returns the first write of a data set that belongs to no shard. */
    public static Write foreign() {
        return new Write(null, true);
    }

    /** Returns whether the data set began with {@link #foreign}. The data set may be null. */
    public static boolean isForeign(Write dataSet) {
        return dataSet != null && dataSet.foreign;
    }
}
