package io.slotkeeper.system;

import java.util.Random;

/**
 * The seed of all random choices in storms. It is printed, and {@code -Dslotkeeper.seed} sets it. The same seed repeats the faults and their
 * delays, but not the timing of real processes.
 */
final class StormSeed {
    private static final long SEED = Long.getLong("slotkeeper.seed", new Random().nextInt(1_000_000_000));

    private StormSeed() {}

    /** Returns a separate generator for each purpose, so that threads do not affect each other's choices. */
    static Random random(String purpose) {
        System.out.println("Random choices for " + purpose + " repeat with -Dslotkeeper.seed=" + SEED);
        return new Random(SEED * 31 + purpose.hashCode());
    }
}
