package io.slotkeeper.core.detect;

import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.ProcessState;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Chooses the interval at which an agent probes its node and sends a heartbeat. The agent uses the configured interval
 * while the node's state changes, and a longer one once the state is stable.
 *
 * <p>The longer interval still lets three heartbeats reach the leader before the agent would request peer leases.
 * Two heartbeats are enough when the agent is idle: nothing has changed and no heartbeat was late for 30 s.
 *
 * <p>This class reads no clock and does no I/O. An instance belongs to one agent.
 */
public final class HeartbeatPacer {
    /** How long the node's state must be unchanged before the interval grows. */
    static final long STABLE_AFTER_MILLIS = 2000;

    /** How long the node's state must be unchanged, with no late heartbeat, before the agent counts as idle. */
    static final long IDLE_AFTER_MILLIS = 30_000;

    /** The maximum interval of a {@linkplain NodeCondition#isQuiet quiet} agent. Its process still keeps {@link Heartbeat#MAX_INTERVAL_MILLIS}. */
    public static final long MAX_QUIET_MILLIS = 8 * Heartbeat.MAX_INTERVAL_MILLIS;

    private static final int REPORTS_PER_LEASE = 3;
    private static final int REPORTS_PER_LEASE_WHEN_IDLE = 2;
    private static final long LATE_MILLIS = 50;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final long heartbeatMillis;
    private Optional<AgentReport> last = Optional.empty();
    private long changedNanos;
    /** When the node's state last changed, or a heartbeat was last late. */
    private long disturbedNanos;

    /**
     * Creates a pacer that starts with the configured interval.
     *
     * @param heartbeatMillis the interval while the node's state changes
     */
    public HeartbeatPacer(long heartbeatMillis) {
        this.heartbeatMillis = heartbeatMillis;
    }

    /** Records a report that is being sent, whether it is scheduled or sent between two heartbeats. */
    public void onReportSent(AgentReport report) {
        if (last.filter(report::isUnchangedSince).isEmpty()) {
            changedNanos = report.sentNanos();
            disturbedNanos = changedNanos;
        }
        last = Optional.of(report);
    }

    /**
     * Records that a scheduled heartbeat has been sent.
     *
     * @param lateMillis the time since the heartbeat was due
     * @param now the time on the agent's clock
     */
    public void onHeartbeatSent(long lateMillis, long now) {
        if (lateMillis >= LATE_MILLIS) {
            disturbedNanos = now;
        }
    }

    /**
     * Returns how many milliseconds a heartbeat may wait for the node's reply; empty means until the next heartbeat. An
     * idle agent cannot wait that long: its next heartbeat would renew the lease late, so a briefly busy node would
     * cause peer lease requests.
     */
    public OptionalLong probeTimeoutMillis(long now) {
        return isIdle(now) ? OptionalLong.of(LATE_MILLIS) : OptionalLong.empty();
    }

    /**
     * Returns whether a quiet agent may omit the probe and the heartbeat that are due now.
     *
     * @param quietMillis the longest interval that the host needs
     * @param lease the lease that the heartbeats renew, if any
     */
    public boolean mayOmit(long quietMillis, Optional<LeaseTiming> lease, long now) {
        long allowedMillis = lease.map(
                        timing -> Math.min(quietMillis, timing.renewWithinMillis() / REPORTS_PER_LEASE_WHEN_IDLE))
                .orElse(quietMillis);
        // The next chance comes one interval from now, give or take the jitter of the ticks.
        return now - changedNanos >= STABLE_AFTER_MILLIS * NANOS_PER_MILLI
                && last.filter(report -> report.process() == ProcessState.UP
                                && report.nodeState()
                                        .filter(state -> !state.fenced())
                                        .isPresent()
                                && (now - report.sentNanos()) / NANOS_PER_MILLI + Heartbeat.MAX_INTERVAL_MILLIS
                                        <= allowedMillis + LATE_MILLIS)
                        .isPresent();
    }

    private boolean isIdle(long now) {
        return last.isPresent() && now - disturbedNanos >= IDLE_AFTER_MILLIS * NANOS_PER_MILLI;
    }

    /**
     * Returns the current interval between two heartbeats, in milliseconds.
     *
     * @param lease the lease timing that the agent currently uses
     * @param now the time on the agent's clock
     */
    public long intervalMillis(LeaseTiming lease, long now) {
        if (last.isEmpty() || now - changedNanos < STABLE_AFTER_MILLIS * NANOS_PER_MILLI) {
            return heartbeatMillis;
        }
        long allowedMillis =
                lease.renewWithinMillis() / (isIdle(now) ? REPORTS_PER_LEASE_WHEN_IDLE : REPORTS_PER_LEASE);
        return Math.max(heartbeatMillis, Math.min(Heartbeat.MAX_INTERVAL_MILLIS, allowedMillis));
    }
}
