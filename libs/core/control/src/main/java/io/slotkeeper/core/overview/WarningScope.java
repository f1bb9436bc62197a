package io.slotkeeper.core.overview;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.raftlog.ClusterState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The nodes that a warning compares with each other: a whole cluster, or one group.
 *
 * @param group the group; empty for a cluster
 * @param shards the shards in the scope
 * @param nodes their nodes; in a cluster, also the spares
 */
record WarningScope(Optional<Shard> group, List<Shard> shards, List<Node> nodes) {
    static Stream<WarningScope> all(ClusterState state) {
        if (state.map().isStandalone()) {
            return state.map().shards().stream()
                    .map(group -> new WarningScope(
                            Optional.of(group), List.of(group), group.nodes().toList()));
        }
        return Stream.of(new WarningScope(
                Optional.empty(),
                List.copyOf(state.map().shards()),
                state.nodes().values().stream()
                        .filter(node -> !node.isStandalone())
                        .toList()));
    }

    /** Returns {@code cluster} or {@code group}. */
    String noun() {
        return group.isPresent() ? "group" : "cluster";
    }

    /** Returns the warning with the name of its group in front. */
    ShardStatus.Finding label(ShardStatus.Finding warning) {
        return group.map(named -> new ShardStatus.Finding(warning.code(), named.id() + ": " + warning.text()))
                .orElse(warning);
    }
}
