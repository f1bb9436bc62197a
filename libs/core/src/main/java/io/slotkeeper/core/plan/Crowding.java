package io.slotkeeper.core.plan;

import io.slotkeeper.core.map.Node;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Counts nodes by zone and by host, to take the next ones where there are few. For one plan. */
final class Crowding {
    private final int mostOnHost;
    private final Map<String, Integer> zones = new HashMap<>();
    private final Map<String, Integer> hosts = new HashMap<>();

    /**
     * @param nodes that count from the beginning
     * @param mostOnHost a host that has so many comes after all others
     */
    Crowding(Collection<Node> nodes, int mostOnHost) {
        this.mostOnHost = mostOnHost;
        nodes.forEach(this::add);
    }

    /** Takes nodes out of a list, each from the zone, then the host, that has the fewest by then; of several the first. */
    List<Node> take(int count, List<Node> from) {
        List<Node> taken = new ArrayList<>();
        while (taken.size() < count) {
            Node next = from.stream()
                    .min(Comparator.<Node, Boolean>comparing(node -> onHost(node) >= mostOnHost)
                            .thenComparing(node -> zones.getOrDefault(node.zone(), 0))
                            .thenComparing(this::onHost))
                    .orElseThrow();
            from.remove(next);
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
