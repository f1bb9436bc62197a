package io.slotkeeper.core.plan;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Selects and groups the nodes of a new cluster or of an additional shard. Pure and deterministic.
 *
 * <ol>
 *   <li>Each primary is picked by the {@link NodePreferences}, and among equals from the zone, and then the host, with the
 *       fewest primaries.
 *   <li>The replicas are picked evenly from all zones and hosts. If possible, a host provides no more nodes than there
 *       are shards, and there is a replica without priority 0 for each shard.
 *   <li>The shards take turns. Each takes the replica that shares a host, and then a zone, with the fewest of its
 *       nodes.
 *   <li>Replicas are swapped between shards for as long as that reduces the number of shared hosts or zones.
 *       Spreading the standbys over the shards comes first, because a shard cannot fail over to them.
 * </ol>
 *
 * <p>Ties go to the first node by agent name. If the agent names already define groups ({@link NamedGroups}), those
 * groups become the shards of a new cluster, unless they share more hosts or zones than the result of these steps.
 */
public final class FormationPlacement {
    private static final long BOTH_STANDBYS = 1_000_000_000_000L;
    private static final long SAME_HOST = 1_000_000;
    private static final long SAME_ZONE = 1;

    private FormationPlacement() {}

    /**
     * Plans all shards of a new cluster.
     *
     * @param nodes at least {@code settings.nodes()} nodes; surplus nodes stay unused
     * @throws IllegalArgumentException if there are too few nodes
     */
    public static List<Shard> plan(ClusterSettings settings, Collection<Node> nodes, NodePreferences preferences) {
        List<Node> sorted = byAgent(nodes);
        if (sorted.size() >= settings.nodes()) {
            List<Node> first = sorted.subList(0, settings.nodes());
            Optional<List<List<Node>>> named = NamedGroups.of(settings, first, preferences)
                    .filter(groups -> totalCost(groups, preferences)
                            <= totalCost(placed(settings, first, List.of(), preferences), preferences));
            if (named.isPresent()) {
                return shards(named.get());
            }
        }
        return shards(placed(settings, sorted, List.of(), preferences));
    }

    /**
     * Returns the nodes for an additional shard, primary first.
     *
     * @param spares at least {@code 1 + replicas} nodes
     * @param existing the existing shards
     * @throws IllegalArgumentException if there are too few nodes
     */
    public static List<Node> planAdditionalShard(
            int replicas, Collection<Node> spares, Collection<Shard> existing, NodePreferences preferences) {
        List<Node> primaries = existing.stream().map(Shard::primary).toList();
        return placed(new ClusterSettings(1, replicas), byAgent(spares), primaries, preferences)
                .get(0);
    }

    static List<Node> byAgent(Collection<Node> nodes) {
        return nodes.stream()
                .sorted(Comparator.comparing(Node::agent, NaturalOrder.INSTANCE))
                .toList();
    }

    private static List<List<Node>> placed(
            ClusterSettings settings, List<Node> nodes, List<Node> otherPrimaries, NodePreferences preferences) {
        if (nodes.size() < settings.nodes()) {
            throw new IllegalArgumentException(
                    settings.nodes() + " nodes are needed, but only " + nodes.size() + " are available");
        }
        List<Node> unused = new ArrayList<>(nodes);
        List<Node> primaries = new SpreadingPicker(otherPrimaries, Integer.MAX_VALUE)
                .take(settings.shards(), unused, preferences.primariesFirst());
        SpreadingPicker picker = new SpreadingPicker(primaries, settings.shards());
        List<Node> replicas = new ArrayList<>();
        for (int round = 0; round < settings.replicas(); round++) {
            Comparator<Node> order = round == 0 ? preferences.standbysLast() : NodePreferences.NONE.primariesFirst();
            replicas.addAll(picker.take(settings.shards(), unused, order));
        }
        List<List<Node>> groups = new ArrayList<>();
        primaries.forEach(primary -> groups.add(new ArrayList<>(List.of(primary))));
        for (int round = 0; round < settings.replicas(); round++) {
            groups.forEach(group -> group.add(takeBest(group, replicas, preferences)));
        }
        improve(groups, preferences);
        return groups;
    }

    private static long totalCost(List<List<Node>> groups, NodePreferences preferences) {
        return groups.stream()
                .mapToLong(group -> group.stream()
                        .mapToLong(n -> cost(n, group, preferences))
                        .sum())
                .sum();
    }

    static List<Shard> shards(List<List<Node>> groups) {
        List<SlotRange> ranges = SlotSplit.even(groups.size());
        List<Shard> shards = new ArrayList<>();
        for (int i = 0; i < groups.size(); i++) {
            List<Node> group = groups.get(i);
            shards.add(new Shard(
                    "s" + (i + 1),
                    1,
                    SlotSet.of(ranges.get(i)),
                    ShardState.FORMING,
                    group.get(0),
                    group.subList(1, group.size())));
        }
        return shards;
    }

    private static Node takeBest(List<Node> group, List<Node> rest, NodePreferences preferences) {
        int best = 0;
        long lowest = Long.MAX_VALUE;
        for (int i = 0; i < rest.size() && lowest > 0; i++) {
            long cost = cost(rest.get(i), group, preferences);
            if (cost < lowest) {
                best = i;
                lowest = cost;
            }
        }
        return rest.remove(best);
    }

    private static long cost(Node node, List<Node> group, NodePreferences preferences) {
        long otherStandbys = preferences.standby().test(node)
                ? group.stream()
                        .filter(other -> !other.equals(node))
                        .filter(preferences.standby())
                        .count()
                : 0;
        return otherStandbys * BOTH_STANDBYS + colocationCost(node, group);
    }

    /**
     * Returns the cost of placing a node in a shard: each shared host weighs far more than any number of shared zones.
     */
    static long colocationCost(Node node, List<Node> group) {
        long cost = 0;
        for (Node other : group) {
            if (!other.id().equals(node.id())) {
                cost += (other.host().equals(node.host()) ? SAME_HOST : 0)
                        + (other.zone().equals(node.zone()) ? SAME_ZONE : 0);
            }
        }
        return cost;
    }

    private static void improve(List<List<Node>> groups, NodePreferences preferences) {
        // A swap cannot improve two groups that both cost nothing, and most groups do.
        BitSet costly = new BitSet();
        IntConsumer rate = i -> costly.set(i, totalCost(List.of(groups.get(i)), preferences) > 0);
        IntStream.range(0, groups.size()).forEach(rate);
        boolean improved = true;
        while (improved) {
            improved = false;
            for (int i = 0; i < groups.size(); i++) {
                for (int j = i + 1; j < groups.size(); j++) {
                    if ((costly.get(i) || costly.get(j)) && swapIfBetter(groups.get(i), groups.get(j), preferences)) {
                        improved = true;
                        rate.accept(i);
                        rate.accept(j);
                    }
                }
            }
        }
    }

    private static boolean swapIfBetter(List<Node> a, List<Node> b, NodePreferences preferences) {
        boolean swapped = false;
        for (int i = 1; i < a.size(); i++) {
            for (int j = 1; j < b.size(); j++) {
                long before = cost(a.get(i), a, preferences) + cost(b.get(j), b, preferences);
                swap(a, i, b, j);
                if (cost(a.get(i), a, preferences) + cost(b.get(j), b, preferences) < before) {
                    swapped = true;
                } else {
                    swap(a, i, b, j);
                }
            }
        }
        return swapped;
    }

    private static void swap(List<Node> a, int i, List<Node> b, int j) {
        Node kept = a.get(i);
        a.set(i, b.get(j));
        b.set(j, kept);
    }

    /** Picks nodes from the least used zones and hosts, and counts the nodes picked so far. An instance serves one plan. */
    private static final class SpreadingPicker {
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
}
