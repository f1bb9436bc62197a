package io.slotkeeper.core.plan;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Selects the shard that needs a replica most, and the spare that suits a shard best. Pure and deterministic. */
public final class ReplicaPlacement {
    private ReplicaPlacement() {}

    /**
     * Returns the active shard with the fewest replicas. Ties go to the shard with the best-placed spare, and then to
     * the first shard.
     */
    public static Optional<Shard> shardWithFewestReplicas(SlotMap map, Collection<Node> spares) {
        return map.shards().stream()
                .filter(shard -> shard.state() == ShardState.ACTIVE)
                .min(Comparator.<Shard>comparingInt(shard -> shard.replicas().size())
                        .thenComparingLong(shard -> costOfBestSpare(shard, spares)));
    }

    private static long costOfBestSpare(Shard shard, Collection<Node> spares) {
        return bestSpare(shard, spares, NodePreferences.NONE)
                .map(node ->
                        FormationPlacement.colocationCost(node, shard.nodes().toList()))
                .orElse(0L);
    }

    /**
     * Returns the spare that shares a host, and then a zone, with the fewest nodes of the shard. Ties go to the first
     * spare by agent name. A shard that has no replica to fail over to gets a standby only as a last resort.
     */
    public static Optional<Node> bestSpare(Shard shard, Collection<Node> spares, NodePreferences preferences) {
        List<Node> group = shard.nodes().toList();
        boolean unprotected = shard.replicas().stream().allMatch(preferences.standby());
        return spares.stream()
                .min((unprotected ? preferences : NodePreferences.NONE)
                        .standbysLast()
                        .thenComparingLong(node -> FormationPlacement.colocationCost(node, group))
                        .thenComparing(Node::agent, NaturalOrder.INSTANCE));
    }
}
