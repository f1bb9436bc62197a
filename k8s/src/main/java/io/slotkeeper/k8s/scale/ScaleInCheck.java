package io.slotkeeper.k8s.scale;

import io.slotkeeper.k8s.coordinators.CoordinatorsView;
import io.slotkeeper.k8s.coordinators.CoordinatorsView.Node;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks that the shards which remain after a scale-in have the memory for all keys. The coordinators would only pause
 * the migration once a shard is full, and they do not know the containers' memory limit. Performs no I/O.
 *
 * @param containerLimitBytes the memory limit of the Redis containers; infinite if there is none
 */
record ScaleInCheck(CoordinatorsView view, double containerLimitBytes) {
    /** The rest of {@code maxmemory} is left for client buffers, and for slots of uneven size. */
    private static final double USABLE_MAXMEMORY = 0.9;

    /** The rest of the container's limit is left for fragmentation, and for the child process of a full sync. */
    private static final double USABLE_CONTAINER_MEMORY = 0.75;

    private static final double MIB = 1 << 20;

    /** Returns the plan that holds back the removal of these shards, or empty if their keys fit. */
    Optional<ScalePlan> objection(Set<String> leaving) {
        List<Node> primaries = view.nodes().stream().filter(Node::primary).toList();
        Optional<Node> unknown =
                primaries.stream().filter(node -> node.memory().isEmpty()).findFirst();
        if (unknown.isPresent()) {
            return Optional.of(
                    ScalePlan.waiting("scaling in waits until " + unknown.get().agent() + " reports its memory"));
        }
        Map<Boolean, List<Node>> byLeaving = primaries.stream()
                .collect(Collectors.partitioningBy(
                        node -> node.shard().filter(leaving::contains).isPresent()));
        List<Node> remaining = byLeaving.get(false);
        double share = byLeaving.get(true).stream()
                        .mapToDouble(ScaleInCheck::usedBytes)
                        .sum()
                / remaining.size();
        return remaining.stream()
                .filter(node -> usedBytes(node) + share > usableBytes(node))
                .findFirst()
                .map(node -> ScalePlan.blocked(
                        "TARGET_OUT_OF_MEMORY",
                        String.format(
                                Locale.ROOT,
                                "no shard is removed, because shard %s would need %.0f MiB and has room for %.0f MiB:"
                                        + " raise spec.shards or the memory, or delete keys",
                                node.shard().orElseThrow(),
                                (usedBytes(node) + share) / MIB,
                                usableBytes(node) / MIB)));
    }

    private static double usedBytes(Node node) {
        return node.memory().orElseThrow().usedBytes();
    }

    private double usableBytes(Node node) {
        long maxmemory = node.memory().orElseThrow().limitBytes();
        return Math.min(
                maxmemory == 0 ? Double.POSITIVE_INFINITY : USABLE_MAXMEMORY * maxmemory,
                USABLE_CONTAINER_MEMORY * containerLimitBytes);
    }
}
