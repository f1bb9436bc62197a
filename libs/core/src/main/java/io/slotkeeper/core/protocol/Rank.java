package io.slotkeeper.core.protocol;

/**
 * Whose orders an agent obeys: those of the highest rank that it has seen. Terms and epochs count within one group of coordinators, so a
 * group that takes over nodes which have obeyed another one begins an era. Its number, greater than all before, stands above the
 * term, or the epoch, in what agents are sent:
 *
 * <pre>
 * rank = era * 2^30 + count        era 0: a group that has taken nothing over, and all of the first release
 * </pre>
 *
 * <p>Agents of every release compare these numbers and need not know what they consist of.
 */
public final class Rank {
    private static final int COUNT_BITS = 30;

    private Rank() {}

    /** The rank of a term or epoch that a group counts for itself. */
    public static long of(long era, long count) {
        return (era << COUNT_BITS) + count;
    }

    /** The era of a rank. */
    public static long era(long rank) {
        return rank >> COUNT_BITS;
    }

    /** What the group counts. */
    public static long count(long rank) {
        return rank & (1L << COUNT_BITS) - 1;
    }

    /** As people read it: {@code 4}, or {@code 4 (era 1766237569)}. */
    public static String text(long rank) {
        return era(rank) == 0 ? Long.toString(rank) : count(rank) + " (era " + era(rank) + ")";
    }
}
