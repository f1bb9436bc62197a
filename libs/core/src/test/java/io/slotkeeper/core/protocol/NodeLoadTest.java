package io.slotkeeper.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeLoadTest {
    @Test
    void whatIsToldArrivesAlsoWhatOnlyALaterReleaseKnows() {
        NodeLoad told = new NodeLoad("a1", Map.of(NodeLoad.MEMORY_BYTES, 4711L, "moonPhase", 3L));
        assertThat(NodeLoad.decode(told.encode())).isEqualTo(told);
    }
}
