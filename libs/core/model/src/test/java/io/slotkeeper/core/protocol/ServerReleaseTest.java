package io.slotkeeper.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerReleaseTest {
    @ParameterizedTest
    @CsvSource({
        "Redis 7.0.15, Redis 7.0.2, false",
        "Redis 7.2.0, Redis 7.0.15, true",
        "Redis 7.4.1, Redis 8.0.0, false",
        "Redis 8.10.0, Redis 8.8.0, true",
        "Redis 7.2.4, Valkey 8.0.0, false",
        "Redis 7.4.0, Valkey 9.1.0, true",
        "Valkey 9.1.0, Redis 8.8.0, true",
        "Valkey 9.0.0-rc1, Valkey 8.1.3, true"
    })
    void aReplicaMayNotReadTheFullSyncOfANewerPrimary(String primary, String replica, boolean tooNew) {
        assertThat(ServerRelease.parse(primary)
                        .orElseThrow()
                        .isTooNewFor(ServerRelease.parse(replica).orElseThrow()))
                .isEqualTo(tooNew);
    }
}
