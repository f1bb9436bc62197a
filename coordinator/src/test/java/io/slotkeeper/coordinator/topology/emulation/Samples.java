package io.slotkeeper.coordinator.topology.emulation;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;

/** Shard s1 has primary 1 and replicas 2 and 3. Shard s2 has primary 4 and replica 5. */
final class Samples {
    private Samples() {}

    static NodeId id(int number) {
        return new NodeId(String.format("%040x", number));
    }

    private static Node node(int number) {
        return new Node(id(number), "10.0.0." + number, 6379, 16379, "z" + number % 2, "a" + number);
    }

    static Shard s1() {
        return new Shard("s1", 1, SlotSet.parse("0-8191"), ShardState.ACTIVE, node(1), List.of(node(2), node(3)));
    }

    static Shard s2() {
        return new Shard("s2", 1, SlotSet.parse("8192-16383"), ShardState.ACTIVE, node(4), List.of(node(5)));
    }
}
