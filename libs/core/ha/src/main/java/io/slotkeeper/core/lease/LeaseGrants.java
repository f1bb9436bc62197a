package io.slotkeeper.core.lease;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.protocol.LeaseTiming;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The leader's lease bookkeeping: which heartbeats may be acknowledged with a lease, and until when each lease may
 * still be in use. A heartbeat may be acknowledged only if a quorum has confirmed the leadership after that heartbeat
 * arrived.
 *
 * <ul>
 *   <li>{@link #begin} starts a confirmation round for the heartbeats that have arrived. Only one round runs at a time.
 *   <li>{@link #onConfirmed} returns these heartbeats, which may now be acknowledged.
 *   <li>{@link #onUnconfirmed} ends the round without any lease. The next round tries again.
 * </ul>
 *
 * <p>This is in-memory state of one leadership, with times on the leader's clock. The class does no I/O and belongs to
 * one control loop.
 */
public final class LeaseGrants {
    /** The time after which a round without a result is abandoned. */
    static final long ROUND_TIMEOUT_MILLIS = 2000;

    private final Map<String, Long> expiryNanos = new HashMap<>();
    private final Map<String, String> confirmedInstances = new HashMap<>();
    private final Map<String, Heartbeat> acknowledged = new HashMap<>();
    private List<AgentSession> waiting = List.of();
    private long round;
    private boolean open;
    private long beganNanos;
    private final long earlierLeasesExpireNanos;

    private record Heartbeat(String instance, long sequence) {
        static Heartbeat of(AgentSession session) {
            return new Heartbeat(
                    session.report().identity().instance(), session.report().sequence());
        }
    }

    /**
     * Creates the state for a new leadership. Any lease from an earlier leader may still be valid.
     *
     * @param longest the longest lease that an earlier leader may have granted
     */
    public LeaseGrants(LeaseTiming longest, Moment now) {
        this.earlierLeasesExpireNanos = now.nanos() + longest.fencedAfterNanos();
    }

    /** Returns whether a new round may begin, because none is in progress. */
    public boolean mayBegin(Moment now) {
        return !open || now.millisSince(beganNanos) > ROUND_TIMEOUT_MILLIS;
    }

    /**
     * Begins a round for all heartbeats that have arrived, and returns its number.
     *
     * @param number a number that no round has used, not even in an earlier leadership, so that a late reply to an old
     *     round does not count
     */
    public long begin(long number, Collection<AgentSession> sessions, Moment now) {
        waiting = List.copyOf(sessions);
        open = true;
        beganNanos = now.nanos();
        round = number;
        return round;
    }

    /**
     * Ends a round that has confirmed the leadership. Returns the heartbeats that the round covers; none if the round
     * is not the open one.
     */
    public List<AgentSession> onConfirmed(long number) {
        if (!open || number != round) {
            return List.of();
        }
        open = false;
        waiting.forEach(session -> confirmedInstances.put(
                session.report().identity().name(), session.report().identity().instance()));
        return waiting;
    }

    /**
     * Returns whether this leadership was confirmed after a heartbeat from the given agent process had arrived. An
     * agent process remembers only the terms that it has seen since its start. The confirmation proves that any later
     * leader contacts the process after its start, so that the process will know that leader's term.
     */
    public boolean isConfirmedFor(AgentSession session) {
        return session.report()
                .identity()
                .instance()
                .equals(confirmedInstances.get(session.report().identity().name()));
    }

    /** Ends a round that has not confirmed the leadership. */
    public void onUnconfirmed(long number) {
        if (number == round) {
            open = false;
        }
    }

    /**
     * Returns whether this exact heartbeat has been acknowledged. A second acknowledgement would not extend the lease.
     */
    public boolean isAcknowledged(AgentSession session) {
        return Heartbeat.of(session)
                .equals(acknowledged.get(session.report().identity().name()));
    }

    /** Records that a heartbeat is acknowledged. Its agent may now hold a lease that counts from that heartbeat. */
    public void onGranted(AgentSession session, LeaseTiming timing) {
        acknowledged.put(session.report().identity().name(), Heartbeat.of(session));
        recordLease(session.report().identity().name(), session.receivedNanos(), timing);
    }

    /** Makes the next round acknowledge the agent's latest heartbeat, even if it has been acknowledged. */
    public void acknowledgeAgain(String agent) {
        acknowledged.remove(agent);
    }

    /** Records that an agent may hold a lease that began at or before the given time on this coordinator's clock. */
    public void recordLease(String agent, long nanos, LeaseTiming timing) {
        expiryNanos.merge(agent, nanos + timing.fencedAfterNanos(), (one, other) -> one - other > 0 ? one : other);
    }

    /**
     * Returns whether the agent's node certainly rejects writes, provided that the agent holds no lease from another
     * source, such as a peer lease.
     */
    public boolean isExpired(String agent, Moment now) {
        return now.nanos() - endNanos(agent) >= 0;
    }

    /** Returns the milliseconds until {@link #isExpired} becomes true, rounded up; 0 if it already is. */
    public long remainingMillis(String agent, Moment now) {
        return Math.max(0, (endNanos(agent) - now.nanos() + 999_999) / 1_000_000);
    }

    private long endNanos(String agent) {
        long own = expiryNanos.getOrDefault(agent, earlierLeasesExpireNanos);
        return own - earlierLeasesExpireNanos > 0 ? own : earlierLeasesExpireNanos;
    }
}
