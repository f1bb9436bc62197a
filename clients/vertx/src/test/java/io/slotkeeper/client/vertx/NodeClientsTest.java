package io.slotkeeper.client.vertx;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeClientsTest {
    @ParameterizedTest
    @CsvSource({
        "rediss://app:p%40ss@seed, node:7001, rediss://app:p%40ss@node:7001",
        "redis://seed?user=app&password=p%26, node:7001, redis://node:7001?user=app&password=p%26",
        "redis://seed, ::1:7001, redis://[::1]:7001",
        "redis://seed, [::1]:7001, redis://[::1]:7001"
    })
    void aNodeEndpointKeepsTheSchemeAndLoginOfTheSeed(URI example, String address, String endpoint) {
        assertThat(NodeClients.endpoint(example, address, "")).isEqualTo(endpoint);
    }
}
