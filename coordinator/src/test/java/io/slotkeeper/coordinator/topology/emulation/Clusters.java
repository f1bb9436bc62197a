package io.slotkeeper.coordinator.topology.emulation;

import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Builds topology views for tests. By default, shard s1 has nodes 1, 2 and 3, shard s2 has nodes 4 and 5, and node 3 is
 * down.
 */
final class Clusters {
    static final Address SELF = new Address("10.0.1.1", 26379);

    private Clusters() {}

    static Shard s1() {
        return Samples.s1();
    }

    static Shard s2() {
        return Samples.s2();
    }

    static TopologyView standard() {
        return of(List.of(s1(), s2()), 3);
    }

    static TopologyView of(List<Shard> shards, Integer... down) {
        Set<NodeId> downIds = Arrays.stream(down).map(Samples::id).collect(Collectors.toSet());
        return new TopologyView(
                SlotMap.of(7, shards, List.of()),
                downIds,
                "7.0.15",
                SELF,
                List.of(new Address("10.0.1.2", 26379)),
                false,
                false,
                GroupHealth.NONE);
    }
}
