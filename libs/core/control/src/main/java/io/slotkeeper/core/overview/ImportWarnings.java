package io.slotkeeper.core.overview;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.protocol.FenceValue;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.UnfinishedImport;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Produces the warnings about {@code slotkeeper import}.
 *
 * <pre>
 * IMPORT_RUNNING     an import into this cluster has not reached its cutover yet
 * IMPORT_INCOMPLETE  an import into this cluster stopped before its cutover
 * CUT_OVER_FENCE     this cluster was the source of an import, and nodes still have the cutover fence
 * </pre>
 */
final class ImportWarnings {
    private static final int MAX_NAMES = 5;

    private final ClusterModel cluster;
    private final WarningScope scope;

    ImportWarnings(ClusterModel cluster, WarningScope scope) {
        this.cluster = cluster;
        this.scope = scope;
    }

    Stream<ShardStatus.Finding> current() {
        return Stream.concat(unfinished().stream(), fenced().stream());
    }

    private Optional<ShardStatus.Finding> unfinished() {
        return scope.shards().stream()
                .map(shard -> cluster.observed(shard.primary()))
                .flatMap(primary -> primary.condition().flatMap(NodeCondition::unfinishedImport).stream())
                .findFirst()
                .map(this::finding);
    }

    private ShardStatus.Finding finding(UnfinishedImport found) {
        String subject = found.source().isEmpty() ? "An import" : "An import from " + found.source();
        return found.running()
                ? new ShardStatus.Finding(
                        "IMPORT_RUNNING",
                        subject + " is running. Do not write to this " + scope.noun() + " before its cutover.")
                : new ShardStatus.Finding(
                        "IMPORT_INCOMPLETE",
                        subject + " has stopped before its cutover, so keys may be missing or outdated. Continue it"
                                + " with `slotkeeper import --resume`, or delete the key " + UnfinishedImport.KEY
                                + " to keep the data as it is.");
    }

    private Optional<ShardStatus.Finding> fenced() {
        List<String> names = scope.nodes().stream()
                .map(cluster::observed)
                .filter(ObservedNode::isUp)
                .filter(node -> node.reportedState()
                        .filter(nodeState -> nodeState.replicaRequirement().required() == FenceValue.CUT_OVER)
                        .isPresent())
                .map(node -> node.node().label())
                .sorted()
                .toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        String listed = String.join(", ", names.subList(0, Math.min(MAX_NAMES, names.size())))
                + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "");
        return Optional.of(new ShardStatus.Finding(
                "CUT_OVER_FENCE",
                "An import has cut over from this " + scope.noun() + " and fenced " + listed + " (" + FenceValue.SETTING
                        + " "
                        + FenceValue.CUT_OVER + "). To roll back, run CONFIG SET " + FenceValue.SETTING
                        + " 0 on each of these nodes, replicas included."));
    }
}
