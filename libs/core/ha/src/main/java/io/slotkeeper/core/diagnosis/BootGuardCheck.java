package io.slotkeeper.core.diagnosis;

import io.slotkeeper.core.protocol.BootGuard;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Checks that the next start of a node is guarded, before Slotkeeper takes the node on. Pure. */
public final class BootGuardCheck {
    private static final String PROBLEM = "would restart without the boot guard, and could then lose data; ";

    private BootGuardCheck() {}

    /** Returns why the nodes cannot be adopted, as clauses with the lines to add. Every node must have a reported state. */
    public static List<String> ofAdoption(List<ObservedNode> nodes) {
        Map<String, String> namesByRemedy = nodes.stream()
                .filter(node -> node.bootGuard() == BootGuard.MISSING)
                .collect(Collectors.groupingBy(
                        node -> remedy(node.reportedState().orElseThrow()),
                        TreeMap::new,
                        Collectors.mapping(ObservedNode::name, Collectors.joining(", "))));
        return namesByRemedy.entrySet().stream()
                .map(entry -> entry.getValue() + " " + PROBLEM + entry.getKey())
                .toList();
    }

    /**
     * Returns why an empty node cannot join a shard, as the rest of a sentence about it. A node that at least starts with its full syncs
     * blocked cannot overwrite a replica, and may join.
     */
    public static Optional<String> ofNewNode(ObservedNode node) {
        return node.reportedState()
                .filter(state -> node.bootGuard() == BootGuard.MISSING && !state.fullSyncBlocked())
                .map(state -> PROBLEM + remedy(state));
    }

    /** Returns {@link #ofNewNode} for the first node that cannot join, as a clause. */
    public static Optional<String> ofNewNodes(List<ObservedNode> nodes) {
        return nodes.stream()
                .flatMap(node -> ofNewNode(node).map(problem -> node.name() + " " + problem).stream())
                .findFirst();
    }

    private static String remedy(ReportedNodeState state) {
        return BootGuard.remedy(state.replicaRequirement().required(), state.isStandalone());
    }

    /** Returns a sentence, after a space, about the files that an adoption changes; empty if there are none. */
    public static String describeChanges(List<ObservedNode> nodes) {
        return nodes.stream().anyMatch(node -> node.bootGuard() == BootGuard.IN_CONFIG_FILE)
                ? " The agents keep the boot guard in the servers' config files."
                : "";
    }
}
