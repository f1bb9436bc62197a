package io.slotkeeper.coordinator.control;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.NodeStatus;
import io.slotkeeper.core.overview.ShardStatus;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The state of each group of servers without cluster mode. The label is {@code shard}, as in all other metrics, so that
 * queries can join them. A cluster has no such series.
 */
final class GroupMetrics {
    private final GaugeSeries ready;
    private final GaugeSeries managed;
    private final GaugeSeries sentinels;

    GroupMetrics(MeterRegistry registry) {
        ready = new GaugeSeries(registry, "slotkeeper.group.ready", "1 while the group's primary accepts writes");
        managed = new GaugeSeries(
                registry, "slotkeeper.group.managed", "1 while Slotkeeper fails the group over, 0 while it observes");
        sentinels = new GaugeSeries(registry, "slotkeeper.group.sentinels", "Sentinels that watch the group");
    }

    void observe(ClusterOverview overview) {
        List<ShardStatus> groups = overview.shards().stream()
                .filter(status -> status.shard().isStandalone())
                .toList();
        Map<String, Set<String>> watchers = new HashMap<>();
        for (NodeStatus node : overview.nodes()) {
            node.group()
                    .ifPresent(group -> watchers.computeIfAbsent(group, name -> new HashSet<>())
                            .addAll(node.sentinels()));
        }
        ready.set(groups, GroupMetrics::labels, group -> group.refusal().isEmpty() ? 1 : 0);
        managed.set(groups, GroupMetrics::labels, group -> group.shard().state().isManaged() ? 1 : 0);
        sentinels.set(
                groups,
                GroupMetrics::labels,
                group -> watchers.getOrDefault(group.shard().id(), Set.of()).size());
    }

    private static Tags labels(ShardStatus group) {
        return Tags.of("shard", group.shard().id());
    }
}
