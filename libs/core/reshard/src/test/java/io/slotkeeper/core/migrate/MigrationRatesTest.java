package io.slotkeeper.core.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MigrationRatesTest {
    private static final long SECOND = 1_000_000_000;

    @Test
    void theRateFollowsTheLatestCommands() {
        MigrationRates rates = new MigrationRates();
        for (int i = 0; i < 50; i++) {
            rates.onKeysMoved("s1", 20_000, SECOND);
        }
        assertThat(rates.expectedKeys("s1", 300)).isBetween(5_900L, 6_000L);
        assertThat(rates.expectedKeys("s2", 300)).as("another shard").isEqualTo(6_000);
    }

    @Test
    void aCommandWithoutKeysOrDurationIsIgnored() {
        MigrationRates rates = new MigrationRates();
        rates.onKeysMoved("s1", 0, SECOND);
        rates.onKeysMoved("s1", 10, 0);
        assertThat(rates.expectedKeys("s1", 1000)).isEqualTo(20_000);
    }
}
