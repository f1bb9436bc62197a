package io.slotkeeper.core.plan;

import io.slotkeeper.core.map.Node;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Picks nodes from the least used zones and hosts, and counts the nodes picked so far. An instance serves one plan. */
final class SpreadingPicker {
    private final int maxPerHost;
    private final Map<String, Integer> zones = new HashMap<>();
    private final Map<String, Integer> hosts = new HashMap<>();

    /**
     * @param nodes the nodes that are already placed
     * @param maxPerHost a host with this many nodes is used only as a last resort
     */
    SpreadingPicker(Collection<Node> nodes, int maxPerHost) {
        this.maxPerHost = maxPerHost;
        nodes.forEach(this::add);
    }

    /**
     * Removes {@code count} nodes from the list and returns them. Each pick follows the given order. Among equals, it
     * prefers the zone, and then the host, with the fewest nodes so far. Ties go to the first node in the list.
     */
    List<Node> take(int count, List<Node> candidates, Comparator<Node> order) {
        List<Node> taken = new ArrayList<>();
        while (taken.size() < count) {
            Node next = candidates.stream()
                    .min(order.thenComparing(node -> onHost(node) >= maxPerHost)
                            .thenComparing(node -> zones.getOrDefault(node.zone(), 0))
                            .thenComparing(this::onHost))
                    .orElseThrow();
            candidates.remove(next);
            taken.add(next);
            add(next);
        }
        return taken;
    }

    private int onHost(Node node) {
        return hosts.getOrDefault(node.host(), 0);
    }

    private void add(Node node) {
        zones.merge(node.zone(), 1, Integer::sum);
        hosts.merge(node.host(), 1, Integer::sum);
    }
}
