package io.slotkeeper.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the node condition, which an agent sends in addition to its node report. */
class NodeConditionTest {
    @Test
    void roundTrips() {
        NodeCondition sent = NodeCondition.of(
                "a1",
                "i1",
                Optional.of(WriteObstacle.LOG_FAILS),
                Optional.of(Map.of("app", "12", "user:odd", "34")),
                Optional.of(Map.of()));
        NodeCondition received = NodeCondition.decode(sent.encode());
        assertThat(received).isEqualTo(sent);
        assertThat(received.obstacle()).contains(WriteObstacle.LOG_FAILS);
        assertThat(received.users().orElseThrow()).isEqualTo(Map.of("app", "12", "user:odd", "34"));
        assertThat(received.libraries()).as("the node has no libraries").contains(new TreeMap<>());
    }

    @Test
    void unreportedValuesAreEmpty() {
        NodeCondition empty = NodeCondition.of("a1", "i1", Optional.empty(), Optional.empty(), Optional.empty());
        assertThat(empty.obstacle()).isEmpty();
        assertThat(empty.users()).isEmpty();
        assertThat(empty.libraries()).isEmpty();
    }

    @Test
    void valuesOfALaterReleaseAreIgnored() {
        TreeMap<String, String> facts = new TreeMap<>(Map.of("obstacle", "MOON_PHASE", "weather", "fine"));
        NodeCondition later = NodeCondition.decode(new NodeCondition("a1", "i1", facts).encode());
        assertThat(later.obstacle()).isEmpty();
    }
}
