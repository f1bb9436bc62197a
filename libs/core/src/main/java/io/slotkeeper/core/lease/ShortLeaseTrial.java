package io.slotkeeper.core.lease;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.protocol.LeaseTiming;

/**
 * Decides whether the renewals of one primary are prompt enough for a short lease. The time of a renewal runs from the
 * arrival of one acknowledged heartbeat until the next is acknowledged.
 *
 * <pre>
 * state    renewals                                         next state
 * trial    all within half of the lease for the HoldTime    passed
 * passed   one so late that peer leases were due            trial
 * </pre>
 *
 * <p>This is in-memory state of one leadership, with times on the leader's clock. The class does no I/O.
 */
final class ShortLeaseTrial {
    /** The length of the first trial. */
    static final long TRIAL_MILLIS = 5000;

    /** The length of a trial after the short lease has failed repeatedly. */
    static final long MAX_TRIAL_MILLIS = 60_000;

    private final LeaseTiming lease;
    private final HoldTime hold = new HoldTime(TRIAL_MILLIS, MAX_TRIAL_MILLIS);
    private long heartbeatNanos;
    private long promptSinceNanos;
    private boolean passed;

    ShortLeaseTrial(LeaseTiming lease, Moment now) {
        this.lease = lease;
        restart(now);
    }

    /** Starts the trial again, because the primary may not have a short lease for another reason than its renewals. */
    void restart(Moment now) {
        passed = false;
        heartbeatNanos = now.nanos();
        promptSinceNanos = now.nanos();
    }

    /** Records that the heartbeat which arrived at the given time is about to be acknowledged. */
    void onRenewal(long receivedNanos, Moment now) {
        long millis = now.millisSince(heartbeatNanos);
        heartbeatNanos = receivedNanos;
        if (millis > (passed ? lease.renewWithinMillis() : lease.leaseMillis() / 2)) {
            if (passed) {
                hold.onDisturbed(now.nanos());
            }
            passed = false;
            promptSinceNanos = now.nanos();
        } else if (!passed && hold.hasPassed(promptSinceNanos, now.nanos())) {
            passed = true;
            hold.onReduced(now.nanos());
        }
    }

    boolean isPassed() {
        return passed;
    }
}
