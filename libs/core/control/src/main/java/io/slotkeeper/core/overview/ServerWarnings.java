package io.slotkeeper.core.overview;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.diagnosis.VersionSkew;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.plan.NaturalOrder;
import io.slotkeeper.core.protocol.BootGuard;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Produces the warnings about the server processes.
 *
 * <pre>
 * BOOT_GUARD_MISSING  a managed node would restart without the boot guard
 * MIXED_VERSIONS      the nodes run different products or versions
 * </pre>
 */
final class ServerWarnings {
    private static final int MAX_NAMES = 5;

    private final ClusterModel cluster;
    private final WarningScope scope;

    ServerWarnings(ClusterModel cluster, WarningScope scope) {
        this.cluster = cluster;
        this.scope = scope;
    }

    Stream<ShardStatus.Finding> current() {
        if (cluster.heartbeats().haveSameReleaseAndBootGuard()) {
            return Stream.empty();
        }
        List<ObservedNode> nodes = shards().flatMap(ShardView::nodes)
                .sorted(Comparator.comparing(node -> node.node().agent(), NaturalOrder.INSTANCE))
                .toList();
        return Stream.concat(bootGuard(nodes).stream(), versions(nodes).stream());
    }

    private Stream<ShardView> shards() {
        return scope.shards().stream().map(cluster::view);
    }

    private Optional<ShardStatus.Finding> bootGuard(List<ObservedNode> nodes) {
        List<ObservedNode> unguarded = nodes.stream()
                .filter(node -> node.bootGuard() == BootGuard.MISSING)
                .toList();
        if (unguarded.isEmpty() || !scope.shards().stream().allMatch(cluster::isManaging)) {
            return Optional.empty();
        }
        return Optional.of(new ShardStatus.Finding(
                "BOOT_GUARD_MISSING",
                names(unguarded)
                        + " would restart without the boot guard, and could then accept writes on stale data or overwrite replicas."
                        + " To prevent that, "
                        + BootGuard.remedy(
                                ownRequiredReplicas(unguarded.get(0)),
                                scope.group().isPresent())
                        + "."));
    }

    /**
     * Returns the operator's own {@code min-replicas-to-write}, which the boot guard must preserve. Returns 0 under
     * strict write safety, where the leader sets that value.
     */
    private int ownRequiredReplicas(ObservedNode node) {
        boolean setByLeader = cluster.state()
                .map()
                .shardOf(node.id())
                .filter(shard -> cluster.state()
                        .writeRules()
                        .requiredReplicas(shard.id())
                        .isPresent())
                .isPresent();
        return setByLeader
                ? 0
                : node.reportedState()
                        .map(nodeState -> nodeState.replicaRequirement().required())
                        .orElse(0);
    }

    private Optional<ShardStatus.Finding> versions(List<ObservedNode> nodes) {
        Map<String, List<ObservedNode>> byRelease = nodes.stream()
                .filter(node -> node.release().isPresent())
                .collect(Collectors.groupingBy(
                        node -> node.release().orElseThrow().toString(), TreeMap::new, Collectors.toList()));
        if (byRelease.size() < 2) {
            return Optional.empty();
        }
        String releases = byRelease.entrySet().stream()
                .map(group -> group.getKey() + " on " + names(group.getValue()))
                .collect(Collectors.joining("; "));
        String risks = shards().map(view -> VersionSkew.warning(view, view.primary()))
                .filter(text -> !text.isEmpty())
                .limit(MAX_NAMES)
                .collect(Collectors.joining());
        return Optional.of(new ShardStatus.Finding(
                "MIXED_VERSIONS",
                "The nodes run different server versions: " + releases + "."
                        + (risks.isEmpty()
                                ? " Upgrade the replicas of a " + (scope.group().isPresent() ? "group" : "shard")
                                        + " before its primary."
                                : risks)));
    }

    private static String names(List<ObservedNode> nodes) {
        String more = nodes.size() > MAX_NAMES ? " and " + (nodes.size() - MAX_NAMES) + " more" : "";
        return nodes.stream().limit(MAX_NAMES).map(ObservedNode::name).collect(Collectors.joining(", ")) + more;
    }
}
