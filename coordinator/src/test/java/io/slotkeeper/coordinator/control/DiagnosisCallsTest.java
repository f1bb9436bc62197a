package io.slotkeeper.coordinator.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.coordinator.PeerMessages;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.ShardStatus;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DiagnosisCallsTest {
    private static final ShardStatus.Finding UNREACHABLE =
            new ShardStatus.Finding("PRIMARY_UNREACHABLE", "It is unreachable.");
    private static final ShardStatus.Finding WARNING = new ShardStatus.Finding("CHANGES_WITHHELD", "Upgrade.");

    @Test
    void aFollowerReportsTheLeadersDiagnosis() {
        assertThat(merge(healthy(1), degraded(1))).isEqualTo(degraded(1));
    }

    @Test
    void aFollowerThatLagsIsNotReadyWithItsOldPrimary() {
        assertThat(merge(degraded(1), healthy(2))).isEqualTo(degraded(1));
    }

    private static ClusterOverview merge(ClusterOverview own, ClusterOverview leader) {
        return DiagnosisCalls.merge(own, PeerMessages.decode(PeerMessages.encode(DiagnosisCalls.write(leader))));
    }

    private static ClusterOverview healthy(long epoch) {
        ShardStatus status = new ShardStatus(shard(epoch), List.of(), Optional.empty(), 0, 1000, 1300, Map.of());
        return new ClusterOverview(
                true, "active", "Serving.", List.of(), List.of(status), List.of(), Optional.empty(), List.of());
    }

    private static ClusterOverview degraded(long epoch) {
        ShardStatus status =
                new ShardStatus(shard(epoch), List.of(UNREACHABLE), Optional.of("No reply."), 0, 1000, 1300, Map.of());
        return new ClusterOverview(
                false,
                "degraded",
                "Waiting.",
                List.of(),
                List.of(status),
                List.of(),
                Optional.empty(),
                List.of(WARNING));
    }

    private static Shard shard(long epoch) {
        Node primary = new Node(NodeId.ofAgent("a1"), "10.0.0.1", 6379, 16_379, "", "a1");
        return new Shard("s1", epoch, SlotSet.all(), ShardState.ACTIVE, primary, List.of());
    }
}
