package io.slotkeeper.core.plan;

import io.slotkeeper.core.map.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Derives shards from agent names. Agents whose names differ only in the number after the last dash, such as
 * {@code demo-shard-0-0} and {@code demo-shard-0-1}, belong to the same shard. Pure and deterministic.
 */
final class NamedGroups {
    private static final Pattern NAME = Pattern.compile("(.+)-\\d+");

    private NamedGroups() {}

    /**
     * Returns the groups, each with its primary first. Returns empty unless there is exactly one group of the right
     * size for each shard.
     */
    static Optional<List<List<Node>>> of(ClusterSettings settings, List<Node> nodes, NodePreferences preferences) {
        Map<String, List<Node>> byPrefix = new TreeMap<>(NaturalOrder.INSTANCE);
        for (Node node : nodes) {
            Matcher name = NAME.matcher(node.agent());
            if (!name.matches()) {
                return Optional.empty();
            }
            byPrefix.computeIfAbsent(name.group(1), prefix -> new ArrayList<>()).add(node);
        }
        boolean fit = byPrefix.size() == settings.shards()
                && byPrefix.values().stream().allMatch(group -> group.size() == settings.replicas() + 1);
        return fit ? Optional.of(spreadPrimaries(byPrefix.values(), preferences)) : Optional.empty();
    }

    /** Picks the primary of each group in turn: the preferred node, and among equals one from the zone that has the fewest primaries so far. */
    private static List<List<Node>> spreadPrimaries(Iterable<List<Node>> groups, NodePreferences preferences) {
        Map<String, Integer> primaries = new HashMap<>();
        List<List<Node>> spread = new ArrayList<>();
        for (List<Node> group : groups) {
            Node primary = group.stream()
                    .min(preferences.primariesFirst().thenComparingInt(node -> primaries.getOrDefault(node.zone(), 0)))
                    .orElseThrow();
            primaries.merge(primary.zone(), 1, Integer::sum);
            List<Node> ordered = new ArrayList<>(group);
            ordered.remove(primary);
            ordered.add(0, primary);
            spread.add(ordered);
        }
        return spread;
    }
}
