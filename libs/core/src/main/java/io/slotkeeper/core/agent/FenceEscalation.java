package io.slotkeeper.core.agent;

import io.slotkeeper.core.protocol.KillReason;
import io.slotkeeper.core.protocol.LeaseTiming;
import java.util.List;
import java.util.Optional;

/**
 * Fences the node of a {@link LeaseKeeper}, and kills it if it does not confirm the fence in time.
 *
 * <p>The fence timeout is half of fence-within; see {@link Fencing}. It is one second if speed gains nothing, because
 * the agent was stalled, or because the process has just started and rejects writes anyway.
 */
final class FenceEscalation {
    /** The timeout of a fence that is not urgent. A busy machine may need this long. */
    private static final long RELAXED_FENCE_TIMEOUT_NANOS = 1_000_000_000;

    private final Fencing fencing;
    private final StallTracker stalls;
    private final LateExpiry lateExpiry;
    private final RestartTracker restarts;
    private final PauseDeadline pause;

    FenceEscalation(
            Fencing fencing, StallTracker stalls, LateExpiry lateExpiry, RestartTracker restarts, PauseDeadline pause) {
        this.fencing = fencing;
        this.stalls = stalls;
        this.lateExpiry = lateExpiry;
        this.restarts = restarts;
        this.pause = pause;
    }

    /** Begins the fence. Once the fence is overdue, requests a measurement of the node's CPU wait instead. */
    List<LeaseEffect> advance(String runId, LeaseTiming timing, long now) {
        if (fencing.isNone()) {
            return fencing.begin(runId, stalls.stalledNanos(), now);
        }
        if (!pause.hasGrace(now) && fencing.pollMeasurementDue(fenceTimeoutNanos(timing), stalls.stalledNanos(), now)) {
            return List.of(new LeaseEffect.MeasureCpuWait(runId));
        }
        return List.of();
    }

    /** Returns the effect that kills the node, if its CPU wait does not explain the overdue fence. */
    Optional<LeaseEffect> onCpuWaitMeasured(
            LeaseEvent.CpuWaitMeasured measurement, String runId, LeaseTiming timing, long now) {
        if (measurement.runId().equals(runId)
                && fencing.isPending()
                && fencing.onCpuWaitMeasured(
                        measurement.times(), fenceTimeoutNanos(timing), stalls.stalledNanos(), now)) {
            return Optional.of(
                    new LeaseEffect.Kill(runId, pause.isActive() ? KillReason.PAUSE_OVER : KillReason.LEASE_OVER));
        }
        return Optional.empty();
    }

    /** Returns how long the node may take to confirm its fence, in nanoseconds. */
    private long fenceTimeoutNanos(LeaseTiming timing) {
        boolean justStarted = restarts.hasRestartedAfter(fencing.sinceNanos() - RELAXED_FENCE_TIMEOUT_NANOS / 2);
        return lateExpiry.isLate() || justStarted ? RELAXED_FENCE_TIMEOUT_NANOS : timing.fenceWithinNanos() / 2;
    }
}
