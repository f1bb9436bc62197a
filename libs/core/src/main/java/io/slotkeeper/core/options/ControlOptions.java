package io.slotkeeper.core.options;

import io.slotkeeper.core.decide.FailoverSettings;
import io.slotkeeper.core.detect.DetectionSettings;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.LeaseTiming;

/**
 * What the control loop is told at its start.
 *
 * @param wanted shards and replicas that a new cluster is to have; an existing one keeps what its log says
 * @param detection when silence means something
 * @param failover when the leader acts by itself
 * @param leases how long leases last, and what goes with them; the same on all coordinators
 * @param policies what is done where people may differ in what they want
 * @param adopt form no cluster: one that runs is to be observed or adopted
 * @param warmUpRounds how often a new leader exercises the paths that a failover takes at once, 0 to 10000
 * @param migration budgets for moving slots
 */
public record ControlOptions(
        ClusterSettings wanted,
        DetectionSettings detection,
        FailoverSettings failover,
        LeaseTiming leases,
        Policies policies,
        boolean adopt,
        int warmUpRounds,
        MigrationOptions migration) {
    /** The JVM compiles a method when it has been called 256 times. */
    private static final int WARM_UP_ROUNDS = 260;

    public ControlOptions {
        if (warmUpRounds < 0 || warmUpRounds > 10_000) {
            throw new IllegalArgumentException("warm-up-rounds is " + warmUpRounds + "; it must be 0 to 10000");
        }
    }

    /** The defaults, for a cluster of the wanted size. */
    public static ControlOptions of(ClusterSettings wanted) {
        return new ControlOptions(
                wanted,
                DetectionSettings.defaults(),
                FailoverSettings.defaults(),
                LeaseTiming.defaults(),
                Policies.DEFAULTS,
                false,
                WARM_UP_ROUNDS,
                MigrationOptions.DEFAULTS);
    }

    /** A copy with other guards. */
    public ControlOptions withFailover(FailoverSettings other) {
        return new ControlOptions(wanted, detection, other, leases, policies, adopt, warmUpRounds, migration);
    }

    /** A copy with other leases. */
    public ControlOptions withLeases(LeaseTiming other) {
        return new ControlOptions(wanted, detection, failover, other, policies, adopt, warmUpRounds, migration);
    }

    /** A copy with other policies. */
    public ControlOptions withPolicies(Policies other) {
        return new ControlOptions(wanted, detection, failover, leases, other, adopt, warmUpRounds, migration);
    }

    /** A copy that forms no cluster, or does. */
    public ControlOptions withAdopt(boolean wish) {
        return new ControlOptions(wanted, detection, failover, leases, policies, wish, warmUpRounds, migration);
    }

    /** A copy with another number of rounds at the start. */
    public ControlOptions withWarmUpRounds(int rounds) {
        return new ControlOptions(wanted, detection, failover, leases, policies, adopt, rounds, migration);
    }

    /** A copy with other budgets for moving slots. */
    public ControlOptions withMigration(MigrationOptions other) {
        return new ControlOptions(wanted, detection, failover, leases, policies, adopt, warmUpRounds, other);
    }
}
