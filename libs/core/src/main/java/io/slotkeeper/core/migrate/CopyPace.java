package io.slotkeeper.core.migrate;

import java.util.EnumMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Delay-based congestion control for the copy phase of a slot migration. It limits the keys in flight by the reply
 * latency of the two nodes.
 *
 * <p>Latency above the lowest value seen so far counts as queueing delay, which the node's clients experience too. The
 * network round trip therefore does not count.
 *
 * <pre>
 * event                          effect on the limit
 * one of the first keys arrives  one more key; the limit starts low, because keys may be large
 * a reply is in time             a few more keys, up to {@link #MOST_KEYS}
 * a reply exceeds the tolerance  halved, down to {@link #FEWEST_KEYS}; the copy also backs off
 *                                for the excess delay
 * </pre>
 *
 * <p>The limit never reaches zero, so the copy makes progress however busy the nodes are.
 *
 * <p>The keys in flight form two chunks, one for each node. That keeps the source, the agent, the target and its
 * replica busy at the same time. If they share a host with few CPUs, clients would get no CPU, so only one small chunk
 * is in flight there.
 *
 * <p>This class reads no clock and does no I/O. Each copy has its own instance.
 */
public final class CopyPace {

    /** The upper limit for keys in flight. More keys would be barely faster and would delay clients. */
    public static final int MOST_KEYS = 64;

    static final int FEWEST_KEYS = 16;
    static final long LONGEST_REST_NANOS = 4_000_000;

    /**
     * The chunk size on a host with few CPUs. Each process needs about 0.2 ms for it. A smaller chunk costs about as
     * much speed as it gains for clients.
     */
    private static final int CROWDED_KEYS = 16;

    /** The approximate upper limit for bytes in flight. */
    private static final long MOST_BYTES = 512 * 1024;

    /** The processes that take part in a copy: the source, the agent, the target and its replica. */
    private static final int PROCESSES = 4;

    private static final int FIRST_KEYS = 4;
    private static final int MORE_KEYS = 4;

    private final Map<Side, Long> quickestNanos = new EnumMap<>(Side.class);
    private final boolean crowded;
    private long toleratedNanos = Long.MAX_VALUE;
    private int tried = FIRST_KEYS;
    private int keys = MOST_KEYS;
    private OptionalLong restUntilNanos = OptionalLong.empty();

    /** The node that sent a reply. */
    public enum Side {
        SOURCE,
        TARGET
    }

    /**
     * Creates an instance that tolerates any delay until {@link #tolerate} is called.
     *
     * @param oneHost whether the source and the target have the same address
     * @param processors the number of CPUs that the source's agent may use
     */
    public CopyPace(boolean oneHost, int processors) {
        this.crowded = oneHost && processors < PROCESSES;
    }

    /** Sets the queueing delay above which the copy slows down. */
    public void tolerate(long nanos) {
        toleratedNanos = nanos;
    }

    /**
     * Stops slowing down, because the copy has to catch up with client writes or those writes are paused until it
     * completes.
     */
    public void hurry() {
        toleratedNanos = Long.MAX_VALUE;
        keys = MOST_KEYS;
        restUntilNanos = OptionalLong.empty();
    }

    /** Records that a key has arrived. */
    public void arrived() {
        tried = Math.min(MOST_KEYS, tried + 1);
    }

    /** Records the latency of a reply. */
    public void answered(Side side, long tookNanos, long now) {
        long waited = tookNanos - quickestNanos.merge(side, tookNanos, Math::min);
        if (waited > toleratedNanos) {
            keys = Math.max(FEWEST_KEYS, keys / 2);
            restUntilNanos = OptionalLong.of(now + Math.min(LONGEST_REST_NANOS, waited - toleratedNanos));
        } else {
            keys = Math.min(MOST_KEYS, keys + MORE_KEYS);
        }
    }

    /** Returns how many keys may be in flight. */
    public int keys() {
        return Math.min(tried, keys);
    }

    /**
     * Returns how many keys to send now. The result is 0 until there is room for a whole chunk, because the per-call
     * overhead dominates in smaller chunks.
     *
     * @param usualBytes the typical size of a key with its value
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

    /** Returns the remaining backoff, or 0 if keys may be sent. */
    public long restNanos(long now) {
        return Math.max(0, restUntilNanos.orElse(now) - now);
    }
}
