package io.slotkeeper.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlotMapTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a failover,                  failing-over,   2, active,       7001, true",
        "one that is not over,        failing-over,   2, failing-over, 7000, false",
        "one that was given up,       failing-over,   2, active,       7000, false",
        "one that was not seen,       active,         3, active,       7001, true",
        "one that the nodes made,     active,         2, active,       7001, true",
        "one with the next under way, failing-over,   3, failing-over, 7001, true",
        "a switchover,                switching-over, 2, active,       7001, false",
        "one whose end was not seen,  switching-over, 4, active,       7001, true",
        "other changes,               active,         4, active,       7000, false",
    })
    void aPrimaryWithASuccessorIsLostUnlessItWasSeenToHandOver(
            String what, String before, long version, String now, int primary, boolean lost) throws IOException {
        assertThat(map(version, now, primary).primariesLostSince(map(1, before, 7000)))
                .as(what)
                .extracting(Node::port)
                .isEqualTo(lost ? List.of(7000) : List.of());
    }

    private static SlotMap map(long version, String state, int primary) throws IOException {
        String change = Frames.change("a", version, primary, 7002).replace("active", state);
        return SlotMap.of(version, FrameReader.read(change, false).shards());
    }
}
