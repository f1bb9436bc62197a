package io.slotkeeper.coordinator.topology.emulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import java.util.List;
import org.junit.jupiter.api.Test;

class SentinelEventsTest {
    private static final TopologyView BEFORE = Clusters.standard();

    private static List<String> events(TopologyView after) {
        return SentinelEvents.between(BEFORE, after).stream()
                .map(event -> event.channel() + " " + event.text())
                .toList();
    }

    @Test
    void nothingHappensWhileNothingChanges() {
        assertThat(events(Clusters.standard())).isEmpty();
    }

    @Test
    void aNewPrimaryPublishesSwitchMaster() {
        Shard promoted = Clusters.s1().withPrimary(Samples.id(2), 2);
        assertThat(events(Clusters.of(List.of(promoted, Clusters.s2()), 3)))
                .containsExactly(
                        "+switch-master s1 10.0.0.1 6379 10.0.0.2 6379",
                        "+slave slave 10.0.0.1:6379 10.0.0.1 6379 @ s1 10.0.0.2 6379");
    }

    @Test
    void aPrimaryWithANewAddressPublishesSwitchMaster() {
        Node moved = new Node(Samples.id(1), "10.0.0.77", 6380, 16380, "z1", "a1");
        assertThat(events(Clusters.of(List.of(Clusters.s1().withNode(moved), Clusters.s2()), 3)))
                .containsExactly("+switch-master s1 10.0.0.1 6379 10.0.0.77 6380");
    }

    @Test
    void nodesThatFailOrRecoverPublishSdown() {
        assertThat(events(Clusters.of(List.of(Clusters.s1(), Clusters.s2()), 4)))
                .containsExactly(
                        "-sdown slave 10.0.0.3:6379 10.0.0.3 6379 @ s1 10.0.0.1 6379",
                        "+sdown master s2 10.0.0.4 6379");
    }

    @Test
    void addedAndRemovedShardsPublishMonitor() {
        assertThat(events(Clusters.of(List.of(Clusters.s1()), 3))).containsExactly("-monitor master s2 10.0.0.4 6379");
        assertThat(SentinelEvents.between(Clusters.of(List.of(Clusters.s1()), 3), BEFORE))
                .extracting(SentinelEvents.Published::channel)
                .containsExactly("+monitor");
    }
}
