package io.slotkeeper.core.plan;

import io.slotkeeper.core.map.Node;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;

/** Picks nodes from the least used zones and hosts, and counts the nodes picked so far. An instance serves one plan. */
final class SpreadingPicker {
    private final int maxPerHost;
    private final Map<String, Integer> zones = new HashMap<>();
    private final Map<String, Integer> hosts = new HashMap<>();

    /** A node, with its host's count at the time when it was queued. That count can only have grown since. */
    private record Candidate(Node node, int position, int onHost) {}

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
        Comparator<Candidate> best = Comparator.comparing(Candidate::node, order)
                .thenComparing(candidate -> candidate.onHost >= maxPerHost)
                .thenComparingInt(candidate -> zones.getOrDefault(candidate.node.zone(), 0))
                .thenComparingInt(Candidate::onHost)
                .thenComparingInt(Candidate::position);
        // A pick changes the count of a whole zone alike, which keeps the order within that zone's queue.
        Map<String, Queue<Candidate>> byZone = new HashMap<>();
        int position = 0;
        for (Node node : candidates) {
            byZone.computeIfAbsent(node.zone(), zone -> new PriorityQueue<>(best))
                    .add(new Candidate(node, position++, onHost(node)));
        }
        List<Node> taken = new ArrayList<>();
        while (taken.size() < count) {
            Candidate next = byZone.values().stream()
                    .filter(queue -> !queue.isEmpty())
                    .min(Comparator.comparing(Queue::element, best))
                    .orElseThrow()
                    .remove();
            if (next.onHost == onHost(next.node)) {
                taken.add(next.node);
                add(next.node);
            } else {
                byZone.get(next.node.zone()).add(new Candidate(next.node, next.position, onHost(next.node)));
            }
        }
        candidates.removeAll(Set.copyOf(taken));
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
