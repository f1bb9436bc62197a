package io.slotkeeper.core.lease;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.protocol.LeaseTiming;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The leader's side of leases: which heartbeats may be acknowledged, and until when a lease may still be in use. Soft state
 * of one leader, on its own clock; no I/O. Belongs to one control loop.
 *
 * <pre>
 * begin(sessions)   heartbeats that are here now wait for a confirmation of leadership; one round at a time
 * confirmed(round)  they may be acknowledged: the leadership was confirmed after they had arrived
 * doubted(round)    they may not; later ones try again
 * </pre>
 */
public final class LeaseGrants {
    /** A round that nobody ended is given up after so many milliseconds. */
    static final long ROUND_LASTS_MILLIS = 2000;

    private final Map<String, Long> harmlessFrom = new HashMap<>();
    private final Map<String, String> confirmedInstances = new HashMap<>();
    private final Map<String, Heartbeat> acknowledged = new HashMap<>();
    private List<AgentSession> waiting = List.of();
    private long round;
    private boolean open;
    private long beganNanos;
    private final long allHarmlessFromNanos;

    private record Heartbeat(String instance, long sequence) {
        static Heartbeat of(AgentSession session) {
            return new Heartbeat(
                    session.report().identity().instance(), session.report().sequence());
        }
    }

    /**
     * This coordinator leads from now on: any lease of former leaders may be valid.
     *
     * @param longest the longest that they may have granted
     */
    public LeaseGrants(LeaseTiming longest, Moment now) {
        this.allHarmlessFromNanos = now.nanos() + longest.harmlessAfterNanos();
    }

    /** Whether a round may begin: none is under way. */
    public boolean mayBegin(Moment now) {
        return !open || now.millisSince(beganNanos) > ROUND_LASTS_MILLIS;
    }

    /**
     * Begins a round for all heartbeats that have arrived. Returns its number.
     *
     * @param number never used before, nor by an earlier leadership: a late answer to that one must not count
     */
    public long begin(long number, Collection<AgentSession> heard, Moment now) {
        waiting = List.copyOf(heard);
        open = true;
        beganNanos = now.nanos();
        round = number;
        return round;
    }

    /** The leadership was confirmed by a round. Returns the heartbeats that it covers; none when the round is not open. */
    public List<AgentSession> confirmed(long number) {
        if (!open || number != round) {
            return List.of();
        }
        open = false;
        waiting.forEach(session -> confirmedInstances.put(
                session.report().identity().name(), session.report().identity().instance()));
        return waiting;
    }

    /**
     * Whether this leadership was confirmed after an agent's process had been heard. Only then does that process, which
     * remembers terms since its start, know of every leader that came after this one.
     */
    public boolean knows(AgentSession session) {
        return session.report()
                .identity()
                .instance()
                .equals(confirmedInstances.get(session.report().identity().name()));
    }

    /** A round did not confirm the leadership. */
    public void doubted(long number) {
        if (number == round) {
            open = false;
        }
    }

    /** Whether that very heartbeat was acknowledged. Once more would tell its agent nothing. */
    public boolean isAcknowledged(AgentSession session) {
        return Heartbeat.of(session)
                .equals(acknowledged.get(session.report().identity().name()));
    }

    /** A heartbeat is acknowledged: its agent may hold a lease that is counted from it. */
    public void granted(AgentSession session, LeaseTiming timing) {
        acknowledged.put(session.report().identity().name(), Heartbeat.of(session));
        holdsFrom(session.report().identity().name(), session.heardNanos(), timing);
    }

    /** An agent may hold a lease that began no later than a moment on this coordinator's clock. */
    public void holdsFrom(String agent, long nanos, LeaseTiming timing) {
        harmlessFrom.merge(agent, nanos + timing.harmlessAfterNanos(), (one, other) -> one - other > 0 ? one : other);
    }

    /** Whether the node beside an agent refuses writes for certain, if that agent got no lease but from here. */
    public boolean isOver(String agent, Moment now) {
        return now.nanos() - endNanos(agent) >= 0;
    }

    /** Milliseconds until {@link #isOver}, rounded up; 0 when it is over. */
    public long remainingMillis(String agent, Moment now) {
        return Math.max(0, (endNanos(agent) - now.nanos() + 999_999) / 1_000_000);
    }

    private long endNanos(String agent) {
        long own = harmlessFrom.getOrDefault(agent, allHarmlessFromNanos);
        return own - allHarmlessFromNanos > 0 ? own : allHarmlessFromNanos;
    }
}
