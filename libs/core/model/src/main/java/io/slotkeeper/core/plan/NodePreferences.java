package io.slotkeeper.core.plan;

import io.slotkeeper.core.map.Node;
import java.util.Comparator;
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

    /** Returns an order that ends with the standbys, and makes no other distinction. */
    Comparator<Node> standbysLast() {
        return Comparator.comparing(standby::test);
    }
}
