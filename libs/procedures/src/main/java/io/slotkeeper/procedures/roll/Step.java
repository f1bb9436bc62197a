package io.slotkeeper.procedures.roll;

import io.slotkeeper.procedures.roll.RollSettings.Selection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The nodes that restart together: one node, all nodes of a host, or one node of each of several shards. */
record Step(List<RollNode> nodes) {
    /**
     * Returns the remaining steps: first the one that an earlier run left unfinished, then spares, replicas and
     * primaries. An older server cannot load a newer one's full sync, so primaries come last. Roles change during a
     * roll, so the caller takes only the first step and then asks again.
     */
    static List<Step> remaining(RollStatus status, RollProgress progress) {
        Selection selection = progress.selection();
        return status.nodes().stream()
                .collect(Collectors.groupingBy(
                        node -> selection.perHost() ? node.host() : node.id(),
                        LinkedHashMap::new,
                        Collectors.toCollection(ArrayList::new)))
                .values()
                .stream()
                .filter(nodes -> nodes.stream().anyMatch(node -> selection.includes(node) && !progress.isDone(node)))
                .map(Step::new)
                .sorted(Comparator.comparing((Step step) -> !step.isBegun(progress))
                        .thenComparingLong(step ->
                                step.nodes.stream().filter(RollNode::isPrimary).count())
                        .thenComparing(step -> step.nodes.stream().anyMatch(RollNode::isReplica)))
                .toList();
    }

    /**
     * Returns the next step, which merges some of the {@link #remaining} ones. Those that an earlier run has begun stay together. Others are
     * merged only if their nodes have the same role, so that all replicas still come before all primaries.
     */
    static Step next(List<Step> remaining, int parallel, RollProgress progress) {
        Step first = remaining.getFirst();
        if (progress.selection().perHost()) {
            return first;
        }
        Map<String, RollNode> byShard = new LinkedHashMap<>();
        for (Step step : remaining) {
            boolean fits = first.isBegun(progress)
                    ? step.isBegun(progress)
                    : byShard.size() < parallel
                            && step.first().role().equals(first.first().role());
            if (fits) {
                byShard.putIfAbsent(step.first().shard(), step.first());
            }
        }
        return new Step(List.copyOf(byShard.values()));
    }

    /** Returns whether a run has drained one of the nodes or started the command for it. */
    boolean isBegun(RollProgress progress) {
        return nodes.stream().anyMatch(node -> progress.holdsDrainOf(node) || progress.wasCommandRunFor(node));
    }

    /** Returns the same nodes as they are in a later status. A node that was forgotten keeps its last state. */
    Step in(RollStatus status) {
        return new Step(
                nodes.stream().map(node -> status.node(node.id()).orElse(node)).toList());
    }

    /** Returns the node whose values the command receives. */
    RollNode first() {
        return nodes.get(0);
    }

    String label() {
        return nodes.stream().map(RollNode::label).collect(Collectors.joining(", "));
    }
}
