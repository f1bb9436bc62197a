package io.slotkeeper.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Shards s1 and s2 have no replicas. Their primaries are on hosts A and B. */
class ReplicaPlacementTest {
    private final SlotMap map = SlotMap.of(1, List.of(shard("s1", node(1, "A")), shard("s2", node(2, "B"))), List.of());

    @Test
    void aTieGoesToTheShardThatTheSparesSuitBest() {
        assertThat(ReplicaPlacement.shardWithFewestReplicas(map, List.of(node(3, "A"))))
                .map(Shard::id)
                .contains("s2");
        assertThat(ReplicaPlacement.shardWithFewestReplicas(map, List.of(node(3, "B"))))
                .map(Shard::id)
                .contains("s1");
        assertThat(ReplicaPlacement.shardWithFewestReplicas(map, List.of(node(3, "A"), node(4, "C"))))
                .map(Shard::id)
                .contains("s1");
        assertThat(ReplicaPlacement.shardWithFewestReplicas(map, List.of()))
                .map(Shard::id)
                .contains("s1");
    }

    @Test
    void theShardWithFewestReplicasComesFirstWhereverTheSparesAre() {
        SlotMap other =
                SlotMap.of(1, List.of(shard("s1", node(1, "A")), shard("s2", node(2, "B"), node(5, "C"))), List.of());

        assertThat(ReplicaPlacement.shardWithFewestReplicas(other, List.of(node(3, "A"))))
                .map(Shard::id)
                .contains("s1");
    }

    private static Shard shard(String id, Node primary, Node... replicas) {
        return new Shard(id, 1, SlotSet.empty(), ShardState.ACTIVE, primary, List.of(replicas));
    }

    private static Node node(int number, String host) {
        return new Node(Samples.id(number), host, 6000 + number, 16000 + number, "", "a" + number);
    }
}
