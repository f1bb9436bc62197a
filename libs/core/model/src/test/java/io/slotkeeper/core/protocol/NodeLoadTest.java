package io.slotkeeper.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeLoadTest {
    @Test
    void roundTripsIncludingMetricsOfALaterRelease() {
        NodeLoad sent = new NodeLoad("a1", Map.of(NodeLoad.MEMORY_BYTES, 4711L, "moonPhase", 3L));
        assertThat(NodeLoad.decode(sent.encode())).isEqualTo(sent);
    }
}
