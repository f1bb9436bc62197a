package io.slotkeeper.core.protocol;

/**
 * The durations of the lease that a primary's agent holds; see {@code docs/design/leases.md}. Agents receive them from the leader.
 *
 * @param leaseMillis how long a primary may accept writes after its agent sent a heartbeat that was acknowledged; 250
 *     to 60000
 * @param askBeforeMillis how long before the lease expires the primary's agent requests peer leases. It must exceed one
 *     heartbeat interval, and leave three intervals of the lease before it
 * @param fenceWithinMillis the time after the lease expires within which a running agent stops its node; from 50 up
 *     to the lease duration
 * @param driftPermille the maximum rate error of a monotonic clock, in thousandths; 0 to 100
 */
public record LeaseTiming(long leaseMillis, long askBeforeMillis, long fenceWithinMillis, int driftPermille) {

    private static final long MIN_LEASE_MILLIS = 250;

    private static final long MAX_LEASE_MILLIS = 60_000;
    private static final long PERMILLE = 1000;
    private static final long NANOS_PER_MILLI = 1_000_000;

    public LeaseTiming {
        if (leaseMillis < MIN_LEASE_MILLIS || leaseMillis > MAX_LEASE_MILLIS) {
            throw new IllegalArgumentException(
                    "lease is " + leaseMillis + " ms; it must be " + MIN_LEASE_MILLIS + " to 60000 ms");
        }
        if (driftPermille < 0 || driftPermille > 100) {
            throw new IllegalArgumentException("clock-drift is " + driftPermille + " thousandths; it must be 0 to 100");
        }
        if (fenceWithinMillis < 50 || fenceWithinMillis > leaseMillis) {
            throw new IllegalArgumentException("fence-within is " + fenceWithinMillis
                    + " ms; it must be between 50 ms and the lease duration of " + leaseMillis + " ms");
        }
        if (askBeforeMillis < 1 || askBeforeMillis >= leaseMillis) {
            throw new IllegalArgumentException(
                    "ask-before is " + askBeforeMillis + " ms; it must be within the lease of " + leaseMillis + " ms");
        }
    }

    public static LeaseTiming defaults() {
        return ofLease(1000);
    }

    /**
     * Returns the timing for a lease duration, with the other durations in proportion.
     *
     * @throws IllegalArgumentException if the resulting durations are out of range
     */
    public static LeaseTiming ofLease(long leaseMillis) {
        return new LeaseTiming(leaseMillis, leaseMillis * 2 / 5, leaseMillis / 4, 10);
    }

    /** Returns how long after a heartbeat the agent requests peer leases, unless a later heartbeat is acknowledged. */
    public long renewWithinMillis() {
        return leaseMillis - askBeforeMillis;
    }

    /** Returns a timing whose lease lasts at least that long, up to the maximum of 60 s. */
    public LeaseTiming atLeast(long millis) {
        return millis <= leaseMillis ? this : ofLease(Math.min(millis, MAX_LEASE_MILLIS));
    }

    /** Returns the lease duration in nanoseconds, as measured by the agent that holds the lease. */
    public long leaseNanos() {
        return leaseMillis * NANOS_PER_MILLI;
    }

    /** Returns how long another machine must wait until the lease has certainly expired, allowing for clock drift. */
    public long expiredAfterNanos() {
        return withDriftMargin(leaseNanos());
    }

    /**
     * Returns how long another machine must wait until the node certainly rejects writes. The leader counts from a
     * heartbeat, and a replica's agent counts from granting a peer lease.
     */
    public long fencedAfterNanos() {
        return expiredAfterNanos() + withDriftMargin(fenceWithinNanos());
    }

    /** Returns how long a duration on one clock can take on another, in the same unit. */
    public long withDriftMargin(long duration) {
        long fast = PERMILLE + driftPermille;
        long slow = PERMILLE - driftPermille;
        return (duration * fast + slow - 1) / slow;
    }

    public long askBeforeNanos() {
        return askBeforeMillis * NANOS_PER_MILLI;
    }

    public long fenceWithinNanos() {
        return fenceWithinMillis * NANOS_PER_MILLI;
    }
}
