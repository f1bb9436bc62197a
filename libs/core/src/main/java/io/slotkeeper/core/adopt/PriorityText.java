package io.slotkeeper.core.adopt;

import io.slotkeeper.core.analysis.ObservedNode;
import java.util.List;

/** Tells the operator before an adoption which nodes will never be promoted automatically. */
public final class PriorityText {
    private PriorityText() {}

    /** Returns a sentence that begins with a space; empty if no node has priority 0. */
    public static String of(List<ObservedNode> nodes) {
        List<String> standbys = nodes.stream()
                .filter(node -> node.priority() == 0)
                .map(node -> node.node().label())
                .toList();
        return standbys.isEmpty()
                ? ""
                : " Never promoted automatically, because replica-priority or --priority is 0: "
                        + String.join(", ", standbys) + ".";
    }
}
