package io.slotkeeper.core.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PaceTest {
    private static final long SECOND = 1_000_000_000;

    @Test
    void isThatOfTheLastOrders() {
        MigrationRates pace = new MigrationRates();
        for (int i = 0; i < 50; i++) {
            pace.onKeysMoved("s1", 20_000, SECOND);
        }
        assertThat(pace.expectedKeys("s1", 300)).isBetween(5_900L, 6_000L);
        assertThat(pace.expectedKeys("s2", 300)).as("another shard").isEqualTo(6_000);
    }

    @Test
    void anOrderThatMovedNothingSaysNothing() {
        MigrationRates pace = new MigrationRates();
        pace.onKeysMoved("s1", 0, SECOND);
        pace.onKeysMoved("s1", 10, 0);
        assertThat(pace.expectedKeys("s1", 1000)).isEqualTo(20_000);
    }
}
