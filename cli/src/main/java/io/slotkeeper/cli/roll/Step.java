package io.slotkeeper.cli.roll;

import io.slotkeeper.cli.roll.RollSettings.Selection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** The nodes that one run of the command restarts: one node, or all nodes of a host. */
record Step(List<RollNode> nodes) {
    /**
     * Returns the remaining steps: first the one that an earlier run left unfinished, then spares, replicas and
     * primaries. An older server cannot load a newer one's full sync, so primaries come last. Roles change during a
     * roll, so the caller takes only the first step and then asks again.
     */
    static List<Step> remaining(RollStatus status, Progress progress) {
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

    /** Returns whether a run has drained one of the nodes or started the command for it. */
    boolean isBegun(Progress progress) {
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
