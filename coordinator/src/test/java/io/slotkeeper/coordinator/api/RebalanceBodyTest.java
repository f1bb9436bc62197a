package io.slotkeeper.coordinator.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.request.OperationRequest;
import org.junit.jupiter.api.Test;

class RebalanceBodyTest {
    @Test
    void slotsAreTheDefault() {
        assertThat(OperationEndpoints.startRequest(body("'kind':'rebalance','by':'slots'")))
                .isEqualTo(OperationEndpoints.startRequest(body("'kind':'rebalance'")))
                .extracting(OperationRequest.Start::kind)
                .isEqualTo(OperationKind.REBALANCE);
    }

    @Test
    void restAndTheEventBusAcceptMemory() {
        byte[] body = body("'kind':'rebalance','by':'memory'");

        assertThat(OperationEndpoints.startRequest(body).kind()).isEqualTo(OperationKind.REBALANCE_BY_MEMORY);
        assertThat(OperationEndpoints.busRequest(body)).hasValue(OperationEndpoints.startRequest(body));
    }

    @Test
    void otherUsesOfTheFieldAreRefused() {
        assertRefused("'kind':'rebalance','by':'keys'", "it must be one of slots, memory");
        assertRefused("'kind':'add-shard','by':'memory'", "kind add-shard does not use it");
        assertRefused("'kind':'rebalance','by':'memory','placement':'ring'", "does not use the field placement");
    }

    private static void assertRefused(String fields, String message) {
        assertThatThrownBy(() -> OperationEndpoints.startRequest(body(fields)))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining(message);
    }

    private static byte[] body(String fields) {
        return ("{" + fields.replace('\'', '"') + "}").getBytes(UTF_8);
    }
}
