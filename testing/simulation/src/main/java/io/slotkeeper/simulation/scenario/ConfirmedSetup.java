package io.slotkeeper.simulation.scenario;

import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.options.WriteSafety;
import java.util.Random;

/**
 * What a run with {@code write-safety confirmed} adds to its {@link Setup}.
 *
 * @param preferredZone empty for none
 * @param failbackMillis 0 for no failback
 * @param acknowledgmentMicros how long a replica's acknowledgment travels
 * @param settled whether the faults begin only once the leader relies on the full in-sync set
 * @param foreignReplica whether the first primary has a foreign replica. Such a run is settled
 * @param singleFault whether the only fault is that of a primary, so that its shard must fail over by itself
 * @param uncleanRecovery whether a shard may continue without a proof. Such a run can lose confirmed writes
 */
record ConfirmedSetup(
        String preferredZone,
        long failbackMillis,
        long acknowledgmentMicros,
        boolean settled,
        boolean foreignReplica,
        boolean singleFault,
        boolean uncleanRecovery) {
    /** A run without preferences or a foreign replica. */
    static final ConfirmedSetup PLAIN = new ConfirmedSetup("", 0, 200, true, false, false);

    ConfirmedSetup(
            String preferredZone,
            long failbackMillis,
            long acknowledgmentMicros,
            boolean settled,
            boolean foreignReplica,
            boolean singleFault) {
        this(preferredZone, failbackMillis, acknowledgmentMicros, settled, foreignReplica, singleFault, false);
    }

    static ConfirmedSetup draw(Random random) {
        boolean singleFault = random.nextInt(10) == 0;
        boolean foreignReplica = !singleFault && random.nextInt(10) == 0;
        return new ConfirmedSetup(
                random.nextInt(3) == 0 ? "z" + (1 + random.nextInt(2)) : "",
                !singleFault && random.nextInt(4) == 0 ? 1000 + random.nextInt(3000) : 0,
                random.nextInt(4) == 0 ? 200 + random.nextInt(30_000) : 200,
                singleFault || foreignReplica || random.nextBoolean(),
                foreignReplica,
                singleFault);
    }

    ControlOptions applyTo(ControlOptions options) {
        return options.withPolicies(new PoliciesBuilder()
                        .with(WriteSafety.CONFIRMED)
                        .withUncleanRecovery(uncleanRecovery)
                        .build())
                .withFailover(options.failover().withPreference(preferredZone, failbackMillis));
    }
}
