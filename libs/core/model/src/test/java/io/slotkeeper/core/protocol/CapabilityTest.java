package io.slotkeeper.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CapabilityTest {
    @ParameterizedTest
    @CsvSource({
        "FENCES_SCRIPTS, Redis 6.2.7, Redis 6.2.6",
        "SLOT_RANGES, Redis 7.0.0, Redis 6.2.14",
        "LOCAL_SCRIPT_CACHE, Valkey 7.2.5, Redis 6.2.14",
        "KEEPS_REPLICA_OFFSET, Redis 7.0.0, Redis 6.2.14",
        "SPREADS_BANS, Redis 7.2.0, Redis 7.0.15",
        "REPLICATES_SLOT_DELETION, Valkey 8.0.0, Redis 7.0.15",
        "MAY_HIDE_KEYS, Redis 8.0.0, Valkey 9.1.0",
        "HIDES_KEYS, Redis 8.4.0, Redis 8.2.3",
        "VALKEY_CLUSTER, Valkey 8.0.0, Redis 7.2.4",
        "ANNOUNCES_AFTER_TRANSACTION, Valkey 9.0.0, Valkey 8.1.4",
        "REPLICAS_REFUSE_SLOTS, Valkey 9.2.0, Valkey 9.1.9"
    })
    void followsFromTheRelease(Capability capability, String with, String without) {
        assertThat(ServerCapabilities.of(ServerRelease.parse(with).orElseThrow())
                        .has(capability))
                .isTrue();
        assertThat(ServerCapabilities.of(ServerRelease.parse(without).orElseThrow())
                        .has(capability))
                .isFalse();
    }

    @Test
    void theVersionThatValkeyReportsCountsAsValkey() {
        assertThat(ServerRelease.ofRedisVersion("7.2.4").valkey()).isTrue();
        assertThat(ServerRelease.ofRedisVersion("7.2.5").valkey()).isFalse();
    }
}
