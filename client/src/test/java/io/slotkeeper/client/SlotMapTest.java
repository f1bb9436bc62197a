package io.slotkeeper.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlotMapTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a failover,                 failing-over,   active,       7001, true",
        "one that is not over,       failing-over,   failing-over, 7000, false",
        "one that was given up,      failing-over,   active,       7000, false",
        "a switchover,               switching-over, active,       7001, false",
    })
    void aPrimaryIsLostOnceItHasASuccessorByFailover(String what, String before, String now, int primary, boolean lost)
            throws IOException {
        assertThat(map(now, primary).primariesLostSince(map(before, 7000)))
                .as(what)
                .extracting(Node::port)
                .isEqualTo(lost ? List.of(7000) : List.of());
    }

    private static SlotMap map(String state, int primary) throws IOException {
        String change = Frames.change("a", 2, primary, 7002).replace("active", state);
        return SlotMap.of(2, FrameReader.read(change, false).shards());
    }
}
