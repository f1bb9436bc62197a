package io.slotkeeper.simulation.scenario;

import java.util.Locale;
import java.util.Random;

/**
 * How badly clocks, network and replication of a simulated run work.
 *
 * @param clockDrift how far the rate of any clock is off, at most; 0.01 is what the product assumes
 * @param loss share of messages that get lost
 * @param duplicates share of messages that arrive twice
 * @param late share of messages that take up to {@code lateMicros} longer
 * @param jitterMicros every message takes up to so much longer
 * @param lagMicros replicas receive what is written so much later
 */
record Weather(
        double clockDrift,
        double loss,
        double duplicates,
        double late,
        long lateMicros,
        long jitterMicros,
        long lagMicros) {
    static final Weather FAIR = new Weather(0, 0, 0, 0, 0, 0, 0);

    private static final double ASSUMED_DRIFT = 0.0099;

    static Weather draw(Random random) {
        return new Weather(
                random.nextInt(3) * ASSUMED_DRIFT / 2,
                random.nextInt(3) * 0.04,
                random.nextInt(3) * 0.03,
                random.nextInt(3) * 0.02,
                random.nextInt(3) * 1_000_000L,
                random.nextInt(3) * 3000L,
                random.nextInt(3) * 15_000L);
    }

    /** No message gets lost. */
    Weather withoutLoss() {
        return new Weather(clockDrift, 0, duplicates, late, lateMicros, jitterMicros, lagMicros);
    }

    /** No message arrives twice. */
    Weather withoutDuplicates() {
        return new Weather(clockDrift, loss, 0, late, lateMicros, jitterMicros, lagMicros);
    }

    /** All messages and replicas are as fast as can be. */
    Weather withoutDelays() {
        return new Weather(clockDrift, loss, duplicates, 0, 0, 0, 0);
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "clocks off by up to %.2f %%, %.0f %% of messages lost, %.0f %% doubled, %.0f %% up to %d ms late, jitter %d us,"
                        + " replication %d ms behind",
                clockDrift * 100,
                loss * 100,
                duplicates * 100,
                late * 100,
                lateMicros / 1000,
                jitterMicros,
                lagMicros / 1000);
    }
}
