package io.slotkeeper.core.options;

import io.slotkeeper.core.candidate.FailoverSettings;
import io.slotkeeper.core.detect.DetectionSettings;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.LeaseTiming;

/**
 * The configuration of the control loop.
 *
 * @param desiredSize the size of a new cluster. An existing cluster keeps the size in its log
 * @param clusterExpected whether the operator has asked for several shards, so that a server without cluster mode is a mistake
 * @param detection the settings of failure detection
 * @param failover the conditions for automatic failovers
 * @param leaseMillis the shortest length of a lease timer, 50 to 60000; must be the same on all coordinators
 * @param policies the behavior that operators can choose
 * @param adopt do not form a cluster, because a running cluster will be observed or adopted
 * @param warmUpRounds how many JIT warm-up rounds of the failover code a new leader runs right away, 0 to 10000
 * @param migration the limits for slot migrations
 */
public record ControlOptions(
        ClusterSettings desiredSize,
        boolean clusterExpected,
        DetectionSettings detection,
        FailoverSettings failover,
        long leaseMillis,
        Policies policies,
        boolean adopt,
        int warmUpRounds,
        MigrationOptions migration) {
    /** Replaces a lost host within 300 ms, including the 100 ms by which a server with {@code hz 10} may run a timer late. */
    public static final long DEFAULT_LEASE_MILLIS = 150;

    /** Just above 256, the number of calls after which the JVM compiles a method. */
    private static final int WARM_UP_ROUNDS = 260;

    public ControlOptions {
        if (leaseMillis < 50 || leaseMillis > 60_000) {
            throw new IllegalArgumentException(
                    "lease is " + leaseMillis + " ms; it must be 50 to 60000 ms; change --lease");
        }
        if (warmUpRounds < 0 || warmUpRounds > 10_000) {
            throw new IllegalArgumentException("warm-up-rounds is " + warmUpRounds + "; it must be 0 to 10000");
        }
    }

    /** Returns the default options for a cluster of that size. */
    public static ControlOptions of(ClusterSettings desiredSize) {
        return new ControlOptions(
                desiredSize,
                desiredSize.shards() > 1,
                DetectionSettings.defaults(),
                FailoverSettings.defaults(),
                DEFAULT_LEASE_MILLIS,
                Policies.DEFAULTS,
                false,
                WARM_UP_ROUNDS,
                MigrationOptions.DEFAULTS);
    }

    /** Returns the lease that the leader grants to a primary's agent. No failover waits for it, so it need not be short. */
    public LeaseTiming leases() {
        return LeaseTiming.defaults().atLeast(leaseMillis);
    }

    /** Returns a copy with other failover settings. */
    public ControlOptions withFailover(FailoverSettings other) {
        return new ControlOptions(
                desiredSize, clusterExpected, detection, other, leaseMillis, policies, adopt, warmUpRounds, migration);
    }

    /** Returns a copy with another lease. */
    public ControlOptions withLeaseMillis(long other) {
        return new ControlOptions(
                desiredSize, clusterExpected, detection, failover, other, policies, adopt, warmUpRounds, migration);
    }

    /** Returns a copy with other policies. */
    public ControlOptions withPolicies(Policies other) {
        return new ControlOptions(
                desiredSize, clusterExpected, detection, failover, leaseMillis, other, adopt, warmUpRounds, migration);
    }

    /** Returns a copy with another number of JIT warm-up rounds. */
    public ControlOptions withWarmUpRounds(int rounds) {
        return new ControlOptions(
                desiredSize, clusterExpected, detection, failover, leaseMillis, policies, adopt, rounds, migration);
    }
}
