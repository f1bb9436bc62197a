package io.slotkeeper.core.candidate;

import io.slotkeeper.core.diagnosis.ObservedNode;
import java.util.Comparator;

/** Orders nodes by how much the operator wants them to be primaries: by the preferred zone, and then by priority. */
public final class PrimaryPreference {
    private PrimaryPreference() {}

    /**
     * Returns an order in which the preferred node is the greatest.
     *
     * @param preferredZone empty for none
     */
    public static Comparator<ObservedNode> order(String preferredZone) {
        return Comparator.comparing((ObservedNode node) -> node.priority() > 0)
                .thenComparing(
                        node -> !preferredZone.isEmpty() && node.node().zone().equals(preferredZone))
                .thenComparingInt(node -> -node.priority());
    }
}
