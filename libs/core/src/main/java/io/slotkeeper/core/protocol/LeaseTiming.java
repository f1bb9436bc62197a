package io.slotkeeper.core.protocol;

/**
 * The durations on which the split-brain protection depends (see {@code docs/safety.md}). Agents receive them from the
 * leader.
 *
 * <p>A lease below 500 ms is a <em>short lease</em>. It needs faster heartbeats, and agents of release 0.2 cannot decode
 * it. The leader grants one only to a primary whose renewals have proved prompt, and uses {@link #regular} otherwise.
 *
 * @param leaseMillis how long a primary may accept writes after its agent sent a heartbeat that was acknowledged; 250
 *     to 60000
 * @param askBeforeMillis how long before the lease expires the primary's agent requests peer leases. It must exceed one
 *     heartbeat interval, and leave three intervals of the lease before it
 * @param fenceWithinMillis the time after the lease expires within which the agent fences or kills its node; from 50 up
 *     to the lease duration
 * @param driftPermille the maximum rate error of a monotonic clock, in thousandths; 0 to 100
 */
public record LeaseTiming(long leaseMillis, long askBeforeMillis, long fenceWithinMillis, int driftPermille) {
    /** The heartbeat interval in milliseconds that suffices for a regular lease. */
    public static final long HEARTBEAT_MILLIS = 100;

    /** The shortest lease in milliseconds that does not count as a short lease. */
    public static final long MIN_REGULAR_MILLIS = 500;

    private static final long MIN_HEARTBEAT_MILLIS = 50;
    private static final long MIN_LEASE_MILLIS = 250;

    /** The agent kills a server that has not confirmed a fence after half of this time, so it must not be too short. */
    private static final long MIN_DERIVED_FENCE_MILLIS = 100;

    private static final long MAX_LEASE_MILLIS = 60_000;
    private static final long PERMILLE = 1000;
    private static final int HEARTBEATS_PER_LEASE = 3;
    private static final long NANOS_PER_MILLI = 1_000_000;

    public LeaseTiming {
        if (leaseMillis < MIN_LEASE_MILLIS || leaseMillis > MAX_LEASE_MILLIS) {
            throw new IllegalArgumentException(
                    "lease is " + leaseMillis + " ms; it must be " + MIN_LEASE_MILLIS + " to 60000 ms; change --lease");
        }
        if (driftPermille < 0 || driftPermille > 100) {
            throw new IllegalArgumentException("clock-drift is " + driftPermille + " thousandths; it must be 0 to 100");
        }
        if (fenceWithinMillis < 50 || fenceWithinMillis > leaseMillis) {
            throw new IllegalArgumentException("fence-within is " + fenceWithinMillis
                    + " ms; it must be between 50 ms and the lease duration of " + leaseMillis + " ms");
        }
        long heartbeatMillis = heartbeatMillis(leaseMillis - askBeforeMillis);
        if (askBeforeMillis <= heartbeatMillis || heartbeatMillis < MIN_HEARTBEAT_MILLIS) {
            throw new IllegalArgumentException("ask-before is " + askBeforeMillis
                    + " ms; it must exceed the heartbeat interval, and leave room for " + HEARTBEATS_PER_LEASE
                    + " heartbeats of " + MIN_HEARTBEAT_MILLIS + " ms in the lease of " + leaseMillis
                    + " ms; raise --lease or lower ask-before");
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
        long fenceWithinMillis = Math.max(MIN_DERIVED_FENCE_MILLIS, leaseMillis / 4);
        return new LeaseTiming(leaseMillis, leaseMillis * 2 / 5, fenceWithinMillis, 10);
    }

    /** Returns whether this is a short lease; see the class comment. */
    public boolean isShort() {
        return leaseMillis < MIN_REGULAR_MILLIS;
    }

    /** Returns this timing, or the default timing in place of a short lease. */
    public LeaseTiming regular() {
        return isShort() ? defaults() : this;
    }

    /**
     * Returns a timing that is renewed as often as this one, but lasts as long as {@link #regular}. It shows whether
     * renewals are prompt enough for this timing, without the risk of a fence.
     */
    public LeaseTiming trial() {
        LeaseTiming regular = regular();
        return new LeaseTiming(
                regular.leaseMillis,
                regular.leaseMillis - renewWithinMillis(),
                regular.fenceWithinMillis,
                regular.driftPermille);
    }

    /** Returns whether this is a {@link #trial} with faster heartbeats than a regular lease has. */
    public boolean isTrial() {
        return !isShort() && heartbeatMillis() < HEARTBEAT_MILLIS;
    }

    /** Returns how long after a heartbeat the agent requests peer leases, unless a later heartbeat is acknowledged. */
    public long renewWithinMillis() {
        return leaseMillis - askBeforeMillis;
    }

    /** Returns the heartbeat interval that this timing needs, in milliseconds: 50 to {@link #HEARTBEAT_MILLIS}. */
    public long heartbeatMillis() {
        return heartbeatMillis(renewWithinMillis());
    }

    private static long heartbeatMillis(long renewWithinMillis) {
        return Math.min(HEARTBEAT_MILLIS, renewWithinMillis / HEARTBEATS_PER_LEASE);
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

    private long withDriftMargin(long nanos) {
        long fast = PERMILLE + driftPermille;
        long slow = PERMILLE - driftPermille;
        return (nanos * fast + slow - 1) / slow;
    }

    public long askBeforeNanos() {
        return askBeforeMillis * NANOS_PER_MILLI;
    }

    public long fenceWithinNanos() {
        return fenceWithinMillis * NANOS_PER_MILLI;
    }
}
