package io.slotkeeper.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlotMapTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "completed failover,                failing-over,   2, active,       7001, true",
        "failover in progress,              failing-over,   2, failing-over, 7000, false",
        "aborted failover,                  failing-over,   2, active,       7000, false",
        "failover whose start was missed,   active,         3, active,       7001, true",
        "built-in failover of the nodes,    active,         2, active,       7001, true",
        "second failover in progress,       failing-over,   3, failing-over, 7001, true",
        "completed switchover,              switching-over, 2, active,       7001, false",
        "switchover whose end was missed,   switching-over, 4, active,       7001, true",
        "other changes,                     active,         4, active,       7000, false",
    })
    void aReplacedPrimaryIsLostUnlessItsSwitchoverWasObserved(
            String description, String before, long version, String now, int primary, boolean lost) throws IOException {
        assertThat(map(version, now, primary).primariesLostSince(map(1, before, 7000)))
                .as(description)
                .extracting(Node::port)
                .isEqualTo(lost ? List.of(7000) : List.of());
    }

    private static SlotMap map(long version, String state, int primary) throws IOException {
        String change = Frames.change("a", version, primary, 7002).replace("active", state);
        return SlotMap.of(version, FrameReader.read(change, false).shards());
    }
}
