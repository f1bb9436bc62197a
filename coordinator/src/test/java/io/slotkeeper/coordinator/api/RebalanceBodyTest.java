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
        assertThat(OperationBody.start(body("'kind':'rebalance','by':'slots'")))
                .isEqualTo(OperationBody.start(body("'kind':'rebalance'")))
                .extracting(OperationRequest.Start::kind)
                .isEqualTo(OperationKind.REBALANCE);
    }

    @Test
    void restAndTheEventBusAcceptMemory() {
        byte[] body = body("'kind':'rebalance','by':'memory'");

        assertThat(OperationBody.start(body).kind()).isEqualTo(OperationKind.REBALANCE_BY_MEMORY);
        assertThat(OperationBody.ofBus(body)).hasValue(OperationBody.start(body));
    }

    @Test
    void otherUsesOfTheFieldAreRefused() {
        assertRefused("'kind':'rebalance','by':'keys'", "it must be one of slots, memory");
        assertRefused("'kind':'add-shard','by':'memory'", "kind add-shard does not use it");
        assertRefused("'kind':'rebalance','by':'memory','placement':'ring'", "does not use the field placement");
    }

    private static void assertRefused(String fields, String message) {
        assertThatThrownBy(() -> OperationBody.start(body(fields)))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining(message);
    }

    private static byte[] body(String fields) {
        return ("{" + fields.replace('\'', '"') + "}").getBytes(UTF_8);
    }
}
