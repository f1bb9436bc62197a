package io.slotkeeper.coordinator.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsensusOptionsTest {
    /** 192.0.2.1 is reserved for documentation. The test only tries to bind to it. */
    @ParameterizedTest
    @CsvSource({"127.0.0.1, 10.1.2.3, 127.0.0.1", "192.0.2.1, 10.1.2.3, 10.1.2.3", "192.0.2.1, , 192.0.2.1"})
    void bindsToTheFallbackIfItsPeerAddressIsNotOfThisMachine(String peer, String fallback, String bound) {
        ConsensusOptions options = new ConsensusOptions(
                "c1",
                new TreeMap<>(Map.of("c1", peer + ":6701")),
                Path.of("data"),
                Optional.empty(),
                Optional.ofNullable(fallback));

        assertThat(options.host()).isEqualTo(bound);
    }
}
