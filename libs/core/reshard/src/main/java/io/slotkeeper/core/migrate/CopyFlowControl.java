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
 * a reply is in time             a few more keys, up to {@link #MAX_KEYS}
 * a reply exceeds the tolerance  halved, down to {@link #MIN_KEYS}; the copy also backs off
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
public final class CopyFlowControl {

    /** The upper limit for keys in flight. More keys would be barely faster and would delay clients. */
    public static final int MAX_KEYS = 64;

    static final int MIN_KEYS = 16;
    static final long MAX_BACKOFF_NANOS = 4_000_000;

    /**
     * The chunk size on a host with few CPUs. Each process needs about 0.2 ms for it. A smaller chunk costs about as
     * much speed as it gains for clients.
     */
    private static final int SHARED_HOST_KEYS = 16;

    /** The approximate upper limit for bytes in flight. */
    private static final long MAX_BYTES = 512 * 1024;

    /** The processes that take part in a copy: the source, the agent, the target and its replica. */
    private static final int PROCESSES = 4;

    private static final int INITIAL_KEYS = 4;
    private static final int KEY_INCREMENT = 4;

    private final Map<Side, Long> minLatencyNanos = new EnumMap<>(Side.class);
    private final boolean shortOfCpus;
    private long toleratedNanos = Long.MAX_VALUE;
    private int slowStartLimit = INITIAL_KEYS;
    private int keys = MAX_KEYS;
    private OptionalLong backoffUntilNanos = OptionalLong.empty();

    /** The node that sent a reply. */
    public enum Side {
        SOURCE,
        TARGET
    }

    /**
     * Creates an instance that tolerates any delay until {@link #setTolerance} is called.
     *
     * @param sameHost whether the source and the target have the same address
     * @param processors the number of CPUs that the source's agent may use
     */
    public CopyFlowControl(boolean sameHost, int processors) {
        this.shortOfCpus = sameHost && processors < PROCESSES;
    }

    /** Sets the queueing delay above which the copy slows down. */
    public void setTolerance(long nanos) {
        toleratedNanos = nanos;
    }

    /**
     * Stops slowing down, because the copy has to catch up with client writes or those writes are paused until it
     * completes.
     */
    public void runAtFullSpeed() {
        toleratedNanos = Long.MAX_VALUE;
        keys = MAX_KEYS;
        backoffUntilNanos = OptionalLong.empty();
    }

    /** Records that a key has arrived. */
    public void onKeyArrived() {
        slowStartLimit = Math.min(MAX_KEYS, slowStartLimit + 1);
    }

    /** Records the latency of a reply. */
    public void onReply(Side side, long latencyNanos, long now) {
        long queueingNanos = latencyNanos - minLatencyNanos.merge(side, latencyNanos, Math::min);
        if (queueingNanos > toleratedNanos) {
            keys = Math.max(MIN_KEYS, keys / 2);
            backoffUntilNanos = OptionalLong.of(now + Math.min(MAX_BACKOFF_NANOS, queueingNanos - toleratedNanos));
        } else {
            keys = Math.min(MAX_KEYS, keys + KEY_INCREMENT);
        }
    }

    /** Returns how many keys may be in flight. */
    public int keys() {
        return Math.min(slowStartLimit, keys);
    }

    /**
     * Returns how many keys to send now. The result is 0 until there is room for a whole chunk, because the per-call
     * overhead dominates in smaller chunks.
     *
     * @param typicalBytes the typical size of a key with its value
     */
    public int nextChunk(long inFlight, double typicalBytes) {
        long bytes = MAX_BYTES / MAX_KEYS * keys();
        int maxKeys = Math.max(1, Math.min(keys(), (int) (bytes / typicalBytes)));
        int chunk = Math.max(1, maxKeys / 2);
        if (shortOfCpus && toleratedNanos != Long.MAX_VALUE) {
            return inFlight == 0 ? Math.min(SHARED_HOST_KEYS, chunk) : 0;
        }
        return maxKeys - inFlight >= chunk ? chunk : 0;
    }

    /** Returns the remaining backoff, or 0 if keys may be sent. */
    public long backoffNanos(long now) {
        return Math.max(0, backoffUntilNanos.orElse(now) - now);
    }
}
