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
 * So a copy never stands still, however busy the nodes are.
 *
 * <p>The keys go in two parts, one for each node. That keeps source, agent, target and its replica at work together, and where they are
 * <em>crowded</em> on one host it leaves clients no processor: there one small part goes at a time.
 *
 * <p>Reads no clock and does no I/O; belongs to one copy.
 */
public final class CopyPace {

    /** More would be little faster, and keep clients waiting. */
    public static final int MOST_KEYS = 64;

    static final int FEWEST_KEYS = 16;
    static final long LONGEST_REST_NANOS = 4_000_000;

    /** Each process works on so many for some 0.2 ms. Fewer cost about as much speed as they spare clients. */
    private static final int CROWDED_KEYS = 16;

    /** About so many bytes are on their way at most. */
    private static final long MOST_BYTES = 512 * 1024;

    /** Source, agent, target and its replica. */
    private static final int PROCESSES = 4;

    private static final int FIRST_KEYS = 4;
    private static final int MORE_KEYS = 4;

    private final Map<Side, Long> quickestNanos = new EnumMap<>(Side.class);
    private final boolean crowded;
    private long toleratedNanos = Long.MAX_VALUE;
    private int tried = FIRST_KEYS;
    private int keys = MOST_KEYS;
    private OptionalLong restUntilNanos = OptionalLong.empty();

    /** Who answers. */
    public enum Side {
        SOURCE,
        TARGET
    }

    /**
     * Gives way to nobody yet.
     *
     * @param oneHost whether source and target have the same address
     * @param processors that the source's agent may use
     */
    public CopyPace(boolean oneHost, int processors) {
        this.crowded = oneHost && processors < PROCESSES;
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

    /**
     * How many keys to take now; 0 until there is room for a whole part, since smaller ones cost more in calls than in keys.
     *
     * @param usualBytes of a key with its value
     */
    public int nextPart(long onTheirWay, double usualBytes) {
        long bytes = MOST_BYTES / MOST_KEYS * keys();
        int most = Math.max(1, Math.min(keys(), (int) (bytes / usualBytes)));
        int part = Math.max(1, most / 2);
        if (crowded && toleratedNanos != Long.MAX_VALUE) {
            return onTheirWay == 0 ? Math.min(CROWDED_KEYS, part) : 0;
        }
        return most - onTheirWay >= part ? part : 0;
    }

    /** For how much longer no key is to be taken; 0 when some may. */
    public long restNanos(long now) {
        return Math.max(0, restUntilNanos.orElse(now) - now);
    }
}
