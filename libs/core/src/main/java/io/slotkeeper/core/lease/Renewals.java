package io.slotkeeper.core.lease;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.detect.ReportRhythm;

/**
 * How long the leases of one primary should be, by how late they were renewed. Soft state of one leader, on its own clock; no I/O.
 *
 * <pre>
 * a renewal comes after          the wanted lease
 * more than half of the lease    doubles, up to {@link #MOST} times the one of the settings
 * more than a quarter            stays
 * less, for STEADY_MILLIS        halves, down to the one of the settings
 * </pre>
 *
 * A renewal takes as long as it takes the leader to hear the next heartbeat and to acknowledge it, whoever had no time: the agent, the leader,
 * or those who confirm the leadership. A network that was cut is another matter, and no reason to wait longer for the next one: the agent has sent
 * heartbeats meanwhile, and the leader was there to hear them. Nor is the leader's own lateness in its first seconds, in which everybody is busy with the
 * loss of its predecessor: that passes before a longer lease could help.
 */
public final class Renewals {
    /** The longest lease, as a multiple of the one of the settings. */
    public static final int MOST = 8;

    /** How long all must come in time before the lease gets shorter. */
    static final long STEADY_MILLIS = 120_000;

    private static final long NEW_LEADER_MILLIS = 3000;
    private static final int LATE = 2;
    private static final int EARLY = 4;

    private final long usualMillis;
    private final long electedNanos;
    private long wantedMillis;
    private String instance = "";
    private long heardNanos;
    private long sequence;
    private long steadyNanos;

    /**
     * Nothing was renewed yet.
     *
     * @param usualMillis the lease of the settings
     * @param presentMillis the present one
     * @param elected when this leadership began
     */
    public Renewals(long usualMillis, long presentMillis, Moment elected, Moment now) {
        this.usualMillis = usualMillis;
        this.electedNanos = elected.nanos();
        this.wantedMillis = Math.max(usualMillis, presentMillis);
        this.steadyNanos = now.nanos();
    }

    /**
     * A heartbeat is about to be acknowledged.
     *
     * @param lagMillis for how long the leader itself was not run lately
     */
    public void renewed(AgentSession session, long lagMillis, Moment now) {
        String speaker = session.report().identity().instance();
        if (speaker.equals(instance) && !wasCutOff(session, lagMillis)) {
            boolean leaderIsNew = now.millisSince(electedNanos) < NEW_LEADER_MILLIS;
            took(leaderIsNew ? silentMillis(session) - lagMillis : now.millisSince(heardNanos), now);
        }
        instance = speaker;
        heardNanos = session.heardNanos();
        sequence = session.report().sequence();
    }

    private long silentMillis(AgentSession session) {
        return (session.heardNanos() - heardNanos) / 1_000_000;
    }

    /** Most of the heartbeats that were due were sent and not heard. */
    private boolean wasCutOff(AgentSession session, long lagMillis) {
        long silentMillis = silentMillis(session);
        long unheardMillis = (session.report().sequence() - sequence - 1) * ReportRhythm.LONGEST_MILLIS;
        return 2 * unheardMillis > silentMillis && 2 * lagMillis < silentMillis;
    }

    private void took(long millis, Moment now) {
        if (millis * LATE > wantedMillis) {
            wantedMillis = Math.min(MOST * usualMillis, 2 * wantedMillis);
        }
        if (millis * EARLY > wantedMillis) {
            steadyNanos = now.nanos();
        } else if (now.millisSince(steadyNanos) >= STEADY_MILLIS) {
            wantedMillis = Math.max(usualMillis, wantedMillis / 2);
            steadyNanos = now.nanos();
        }
    }

    /** The wanted lease in milliseconds. */
    public long wantedMillis() {
        return wantedMillis;
    }
}
