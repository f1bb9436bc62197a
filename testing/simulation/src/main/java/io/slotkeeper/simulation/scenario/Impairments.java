package io.slotkeeper.simulation.scenario;

import java.util.Locale;
import java.util.Random;

/**
 * The background impairments of clocks, network and replication during a simulated run.
 *
 * @param clockDrift the maximum error of a clock's rate; Slotkeeper assumes 0.01
 * @param loss the fraction of messages that are lost
 * @param duplicates the fraction of messages that arrive twice
 * @param late the fraction of messages that are delayed by up to {@code lateMicros}
 * @param jitterMicros the maximum random delay of every message
 * @param lagMicros the replication lag
 */
record Impairments(
        double clockDrift,
        double loss,
        double duplicates,
        double late,
        long lateMicros,
        long jitterMicros,
        long lagMicros) {
    static final Impairments NONE = new Impairments(0, 0, 0, 0, 0, 0, 0);

    private static final double ASSUMED_DRIFT = 0.0099;

    static Impairments draw(Random random) {
        return new Impairments(
                random.nextInt(3) * ASSUMED_DRIFT / 2,
                random.nextInt(3) * 0.04,
                random.nextInt(3) * 0.03,
                random.nextInt(3) * 0.02,
                random.nextInt(3) * 1_000_000L,
                random.nextInt(3) * 3000L,
                random.nextInt(3) * 15_000L);
    }

    /** Returns a copy without message loss. */
    Impairments withoutLoss() {
        return new Impairments(clockDrift, 0, duplicates, late, lateMicros, jitterMicros, lagMicros);
    }

    /** Returns a copy without duplicated messages. */
    Impairments withoutDuplicates() {
        return new Impairments(clockDrift, loss, 0, late, lateMicros, jitterMicros, lagMicros);
    }

    /** Returns a copy without message delays and replication lag. */
    Impairments withoutDelays() {
        return new Impairments(clockDrift, loss, duplicates, 0, 0, 0, 0);
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "clock drift up to %.2f %%, %.0f %% of messages lost, %.0f %% duplicated, %.0f %% up to %d ms late, jitter %d us,"
                        + " replication lag %d ms",
                clockDrift * 100,
                loss * 100,
                duplicates * 100,
                late * 100,
                lateMicros / 1000,
                jitterMicros,
                lagMicros / 1000);
    }
}
