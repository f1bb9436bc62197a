package io.slotkeeper.core.overview;

import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.raftlog.ManagementMode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The health of the cluster, as the leader sees it.
 *
 * @param ready every slot has an owner, and the primary of each owner accepts writes
 * @param phase {@code electing}, {@code gathering}, {@code forming}, {@code active} or {@code degraded};
 *     {@code waiting} until the operator requests an adoption; {@code observing}, {@code taking-over} or
 *     {@code handing-back} while Slotkeeper does not manage the nodes. For groups, see {@link GroupSummary}
 * @param text a summary for the operator: the current problems, what Slotkeeper is waiting for, or that all shards
 *     serve
 * @param nodes the live status of each node, sorted by agent name
 * @param shards the live status of each shard, sorted by shard id
 * @param pauses the active maintenance pauses
 * @param operation the progress of the current operation
 * @param warnings problems that do not affect clients yet, but would after the next promotion or slot migration
 */
public record ClusterOverview(
        boolean ready,
        String phase,
        String text,
        List<NodeStatus> nodes,
        List<ShardStatus> shards,
        List<Pause> pauses,
        Optional<LiveProgress> operation,
        List<ShardStatus.Finding> warnings) {
    /**
     * A maintenance pause.
     *
     * @param shard the shard id; empty for all shards
     * @param remainingMillis the remaining time
     * @param reason the reason that the operator gave; may be empty
     */
    public record Pause(String shard, long remainingMillis, String reason) {}

    public ClusterOverview {
        nodes = List.copyOf(nodes);
        shards = List.copyOf(shards);
        pauses = List.copyOf(pauses);
        warnings = List.copyOf(warnings);
    }

    /** Returns the health of one group, which does not depend on the others. */
    public ClusterOverview ofGroup(String group) {
        Optional<ShardStatus> status =
                shards.stream().filter(each -> each.shard().id().equals(group)).findFirst();
        List<ShardStatus.Finding> ownWarnings = warnings.stream()
                .filter(warning -> warning.text().startsWith(group + ": "))
                .toList();
        List<String> problems = status.stream()
                .flatMap(own -> Stream.concat(
                        own.refusal().stream(), own.findings().stream().map(ShardStatus.Finding::text)))
                .distinct()
                .toList();
        Stream<String> summary = problems.isEmpty()
                ? Stream.of("Group " + group + (status.isPresent() ? " is serving clients." : " is not formed yet."))
                : problems.stream();
        return new ClusterOverview(
                status.filter(own -> own.refusal().isEmpty()).isPresent(),
                status.map(own -> phaseOf(own.shard().state(), problems.isEmpty()))
                        .orElse("gathering"),
                Stream.concat(summary, ownWarnings.stream().map(ShardStatus.Finding::text))
                        .collect(Collectors.joining(" ")),
                nodes.stream()
                        .filter(node -> node.group().equals(Optional.of(group)))
                        .toList(),
                status.stream().toList(),
                pauses.stream()
                        .filter(pause ->
                                pause.shard().isEmpty() || pause.shard().equals(group))
                        .toList(),
                Optional.empty(),
                ownWarnings);
    }

    private static String phaseOf(ShardState state, boolean healthy) {
        return switch (state) {
            case FORMING -> "forming";
            case OBSERVED -> ManagementMode.OBSERVING.label();
            case RELEASING -> ManagementMode.HANDING_BACK.label();
            case ACTIVE, FAILING_OVER, SWITCHING_OVER, LOST -> healthy ? "active" : "degraded";
        };
    }
}
