package io.slotkeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.client.Node;
import io.slotkeeper.client.Shard;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterHealthTest {
    @Test
    void aShardThatCanFailOverIsUp() {
        assertThat(health(true, "a").up()).isTrue();
        assertThat(health(true, "a").details()).containsEntry("downNodes", List.of("127.0.0.1:7000"));
    }

    @Test
    void aShardWithoutAnyNodeIsDown() {
        assertThat(health(true, "a", "b").up()).isFalse();
    }

    @Test
    void anOutdatedMapDoesNotCount() {
        assertThat(health(false, "a", "b").up()).isTrue();
    }

    private static ClusterHealth health(boolean connected, String... down) {
        Node primary = new Node("a", "127.0.0.1", 7000, "");
        Node replica = new Node("b", "127.0.0.1", 7001, "");
        Shard shard = new Shard(
                "s1",
                1,
                SlotSet.parse("0-16383"),
                "active",
                Optional.of(primary),
                List.of(replica),
                Set.of(down),
                "cluster",
                OptionalInt.empty(),
                Set.of());
        return ClusterHealth.of(connected, 1, List.of(shard));
    }
}
