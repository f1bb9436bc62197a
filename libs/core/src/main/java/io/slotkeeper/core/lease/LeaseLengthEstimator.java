package io.slotkeeper.core.lease;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.detect.HeartbeatPacer;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.protocol.LeaseTiming;

/**
 * Computes the desired lease length of one primary from the delay of its renewals. This is in-memory state of one
 * leadership, with times on the leader's clock. The class does no I/O.
 *
 * <pre>
 * time between two renewals           desired lease
 * more than half of the lease         doubles, up to {@link #maxMillis}
 * more than a quarter of the lease    stays the same
 * less than that for the HoldTime     halves, down to the configured lease
 * </pre>
 *
 * <p>The time of a renewal runs until the leader has received and acknowledged the next heartbeat. It does not matter
 * which process was slow: the agent, the leader, or the coordinators that confirm the leadership. Two kinds of delay do
 * not count:
 *
 * <ul>
 *   <li>A network partition, in which the agent sent heartbeats and the leader was ready to receive them. It is no
 *       reason to wait longer in the next partition.
 *   <li>The leader's own delay in its first seconds, while all processes are busy with the loss of the previous leader.
 *       That delay ends before a longer lease could help.
 * </ul>
 */
public final class LeaseLengthEstimator {
    /** The maximum lease, as a multiple of the configured lease. */
    private static final int MAX_FACTOR = 8;

    /** How long all renewals must be early before the lease is halved, after a single disturbance. */
    static final long STEADY_MILLIS = 10_000;

    /** The same time after repeated disturbances. */
    static final long MAX_STEADY_MILLIS = 120_000;

    private static final long NEW_LEADER_MILLIS = 3000;
    private static final int LATE_DIVISOR = 2;
    private static final int EARLY_DIVISOR = 4;

    private final long configuredMillis;
    private final long electedNanos;
    private final HoldTime hold = new HoldTime(STEADY_MILLIS, MAX_STEADY_MILLIS);
    private long desiredMillis;
    private String instance = "";
    private long receivedNanos;
    private long sequence;
    private long steadyNanos;

    /**
     * Creates the state for a primary whose lease this leader has not renewed yet.
     *
     * @param configuredMillis the configured lease
     * @param currentMillis the current lease
     * @param elected when this leadership began
     */
    public LeaseLengthEstimator(long configuredMillis, long currentMillis, Moment elected, Moment now) {
        this.configuredMillis = configuredMillis;
        this.electedNanos = elected.nanos();
        this.desiredMillis = Math.max(configuredMillis, currentMillis);
        this.steadyNanos = now.nanos();
    }

    /** Returns the longest lease. A busy machine needs the same ceiling if the setting is below the default. */
    static long maxMillis(long configuredMillis) {
        return MAX_FACTOR * Math.max(configuredMillis, LeaseTiming.defaults().leaseMillis());
    }

    /**
     * Records a heartbeat that is about to be acknowledged.
     *
     * @param lagMillis the recent delay of the leader's own event loop
     */
    public void onRenewal(AgentSession session, long lagMillis, Moment now) {
        String sender = session.report().identity().instance();
        if (sender.equals(instance) && !wasPartitioned(session, lagMillis)) {
            boolean leaderIsNew = now.millisSince(electedNanos) < NEW_LEADER_MILLIS;
            recordDelay(leaderIsNew ? silentMillis(session) - lagMillis : now.millisSince(receivedNanos), now);
        }
        instance = sender;
        receivedNanos = session.receivedNanos();
        sequence = session.report().sequence();
    }

    private long silentMillis(AgentSession session) {
        return (session.receivedNanos() - receivedNanos) / 1_000_000;
    }

    /**
     * Returns whether the delay was a network partition: most of the heartbeats that were due were sent, but did not
     * arrive.
     */
    private boolean wasPartitioned(AgentSession session, long lagMillis) {
        long silentMillis = silentMillis(session);
        long lostMillis = (session.report().sequence() - sequence - 1) * HeartbeatPacer.MAX_INTERVAL_MILLIS;
        return 2 * lostMillis > silentMillis && 2 * lagMillis < silentMillis;
    }

    private void recordDelay(long millis, Moment now) {
        if (millis * LATE_DIVISOR > desiredMillis) {
            desiredMillis = Math.min(maxMillis(configuredMillis), 2 * desiredMillis);
            hold.onDisturbed(now.nanos());
        }
        if (millis * EARLY_DIVISOR > desiredMillis) {
            steadyNanos = now.nanos();
        } else if (desiredMillis > configuredMillis && hold.hasPassed(steadyNanos, now.nanos())) {
            desiredMillis = Math.max(configuredMillis, desiredMillis / 2);
            hold.onReduced(now.nanos());
            steadyNanos = now.nanos();
        }
    }

    /** Returns the desired lease in milliseconds. */
    public long desiredMillis() {
        return desiredMillis;
    }
}
