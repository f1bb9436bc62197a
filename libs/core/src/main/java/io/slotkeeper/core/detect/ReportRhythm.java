package io.slotkeeper.core.detect;

import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.LeaseTiming;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * How soon an agent looks at its node again and reports: every heartbeat while something changes, more rarely once nothing has for a while.
 * Three reports still reach the leader before the agent would ask for endorsements, so where leases are long because processors are
 * scarce, agents ask for less of them. At rest, when for half a minute nothing has changed and no beat was late, two reports
 * are enough. Reads no clock, does no I/O; belongs to one agent.
 */
public final class ReportRhythm {
    /** Nothing must have changed for so long. */
    static final long CALM_AFTER_MILLIS = 2000;

    /** Nothing must have changed for so long, and no beat have been late, for the rarest reports. */
    static final long AT_REST_AFTER_MILLIS = 30_000;

    /** The longest time between two reports. {@link FailureDetector} and the lengths of leases count on it. */
    public static final long LONGEST_MILLIS = 300;

    private static final int REPORTS_PER_LEASE = 3;
    private static final int REPORTS_PER_LEASE_AT_REST = 2;
    private static final long LATE_MILLIS = 50;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final long heartbeatMillis;
    private Optional<AgentReport> last = Optional.empty();
    private long changedNanos;
    /** When something changed last, or a beat was late. */
    private long disturbedNanos;

    /** @param heartbeatMillis from one report to the next while something changes */
    public ReportRhythm(long heartbeatMillis) {
        this.heartbeatMillis = heartbeatMillis;
    }

    /** A report goes out, in the rhythm or between two beats. */
    public void reported(AgentReport report) {
        if (last.filter(report::repeats).isEmpty()) {
            changedNanos = report.sentNanos();
            disturbedNanos = changedNanos;
        }
        last = Optional.of(report);
    }

    /**
     * The report of a beat has gone out.
     *
     * @param lateMillis since the beat was due
     * @param now on the agent's clock
     */
    public void beaten(long lateMillis, long now) {
        if (lateMillis >= LATE_MILLIS) {
            disturbedNanos = now;
        }
    }

    /**
     * For how many milliseconds the report of a beat may wait for the node's answer; empty: until the next beat. At rest that one comes too late
     * for the lease, and a node that is busy for a moment would make it longer.
     */
    public OptionalLong patienceMillis(long now) {
        return isAtRest(now) ? OptionalLong.of(LATE_MILLIS) : OptionalLong.empty();
    }

    private boolean isAtRest(long now) {
        return last.isPresent() && now - disturbedNanos >= AT_REST_AFTER_MILLIS * NANOS_PER_MILLI;
    }

    /**
     * Milliseconds from one report to the next.
     *
     * @param lease the timing that the agent counts with
     * @param now on the agent's clock
     */
    public long millis(LeaseTiming lease, long now) {
        if (last.isEmpty() || now - changedNanos < CALM_AFTER_MILLIS * NANOS_PER_MILLI) {
            return heartbeatMillis;
        }
        long room = (lease.leaseMillis() - lease.askBeforeMillis())
                / (isAtRest(now) ? REPORTS_PER_LEASE_AT_REST : REPORTS_PER_LEASE);
        return Math.max(heartbeatMillis, Math.min(LONGEST_MILLIS, room));
    }
}
