package io.slotkeeper.core.plan;

import io.slotkeeper.core.candidate.PrimaryPreference;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The operator's priorities and preferred zone, as far as the placement of nodes needs them.
 *
 * @param primariesFirst an order that begins with the nodes that should be primaries
 * @param standby matches the nodes with priority 0
 */
public record NodePreferences(Comparator<Node> primariesFirst, Predicate<Node> standby) {
    /** All nodes are equally suitable. */
    public static final NodePreferences NONE = new NodePreferences(Comparator.comparingInt(node -> 0), node -> false);

    /**
     * Returns the preferences according to the agents' reports. The result serves one plan, and observes each node once.
     *
     * @param preferredZone empty for none
     */
    public static NodePreferences of(Function<Node, ObservedNode> observe, String preferredZone) {
        Map<NodeId, ObservedNode> known = new HashMap<>();
        Function<Node, ObservedNode> observed = node -> known.computeIfAbsent(node.id(), id -> observe.apply(node));
        return new NodePreferences(
                Comparator.comparing(
                        observed, PrimaryPreference.order(preferredZone).reversed()),
                node -> observed.apply(node).priority() == 0);
    }

    /** Returns an order that ends with the standbys, and makes no other distinction. */
    Comparator<Node> standbysLast() {
        return Comparator.comparing(standby::test);
    }
}
