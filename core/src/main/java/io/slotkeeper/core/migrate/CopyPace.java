package io.slotkeeper.core.migrate;

import java.util.EnumMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * How many keys of a copy may be on their way, by how long the two nodes take to answer. What an answer takes beyond the quickest one so far it
 * has waited in line, as the node's clients do; the way there and back does not count. This is congestion control by delay.
 *
 * <pre>
 * one of the first keys arrives         one more, beginning with a few: they may be large
 * an answer in time                     some more, up to {@link #MOST_KEYS}
 * an answer later than is tolerated     half as many, down to {@link #FEWEST_KEYS}, and none for as long as it was too late
 * </pre>
 *
 * So a copy never stands still, however busy the nodes are. Reads no clock and does no I/O; belongs to one copy.
 */
public final class CopyPace {

    /** More would be little faster, and keep clients waiting. */
    public static final int MOST_KEYS = 64;

    static final int FEWEST_KEYS = 16;
    static final long LONGEST_REST_NANOS = 4_000_000;

    private static final int FIRST_KEYS = 4;
    private static final int MORE_KEYS = 4;

    private final Map<Side, Long> quickestNanos = new EnumMap<>(Side.class);
    private long toleratedNanos = Long.MAX_VALUE;
    private int tried = FIRST_KEYS;
    private int keys = MOST_KEYS;
    private OptionalLong restUntilNanos = OptionalLong.empty();

    /** Who answers. */
    public enum Side {
        SOURCE,
        TARGET
    }

    /** From now on the copy gives way when clients wait for longer. */
    public void tolerate(long nanos) {
        toleratedNanos = nanos;
    }

    /** From now on it gives way to nobody: it has to catch up with the clients' writes, or those wait for its end. */
    public void hurry() {
        toleratedNanos = Long.MAX_VALUE;
        keys = MOST_KEYS;
        restUntilNanos = OptionalLong.empty();
    }

    /** A key has arrived. */
    public void arrived() {
        tried = Math.min(MOST_KEYS, tried + 1);
    }

    /** A node has taken so long for an answer. */
    public void answered(Side side, long tookNanos, long now) {
        long waited = tookNanos - quickestNanos.merge(side, tookNanos, Math::min);
        if (waited > toleratedNanos) {
            keys = Math.max(FEWEST_KEYS, keys / 2);
            restUntilNanos = OptionalLong.of(now + Math.min(LONGEST_REST_NANOS, waited - toleratedNanos));
        } else {
            keys = Math.min(MOST_KEYS, keys + MORE_KEYS);
        }
    }

    /** How many keys may be on their way. */
    public int keys() {
        return Math.min(tried, keys);
    }

    /** For how much longer no key is to be taken; 0 when some may. */
    public long restNanos(long now) {
        return Math.max(0, restUntilNanos.orElse(now) - now);
    }
}
