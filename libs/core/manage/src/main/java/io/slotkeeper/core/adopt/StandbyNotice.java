package io.slotkeeper.core.adopt;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.observation.ClusterModel;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Tells the operator what priority 0 will mean after the adoption of a cluster or group. */
public final class StandbyNotice {
    private StandbyNotice() {}

    /** Returns sentences about the standbys of the shards, each after a space; an empty string if there is none. */
    public static String of(ClusterModel cluster, List<Shard> shards) {
        Predicate<Node> isStandby = node -> cluster.eligibility().isStandby(cluster.observed(node));
        List<String> standbys = shards.stream()
                .flatMap(Shard::nodes)
                .filter(isStandby)
                .map(Node::label)
                .toList();
        if (standbys.isEmpty()) {
            return "";
        }
        String unprotected = shards.stream()
                .filter(shard ->
                        !shard.replicas().isEmpty() && shard.replicas().stream().allMatch(isStandby))
                .map(shard -> " " + ShardNames.capitalized(shard) + " has no other replica, so it will not fail over"
                        + " automatically.")
                .collect(Collectors.joining());
        return " " + String.join(", ", standbys)
                + (standbys.size() == 1 ? " has priority 0, and is" : " have priority 0, and are")
                + " never promoted automatically." + unprotected;
    }
}
