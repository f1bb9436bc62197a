package io.slotkeeper.core.plan;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Which nodes of a new cluster become one shard. Pure and deterministic. */
public enum Grouping {
    /** Those that share the fewest hosts and zones: see {@link FormationPlacement}. */
    SPREAD,
    /**
     * The agent {@code NAME-S-N} is node N of shard S, both from 0, wherever it is. For nodes that something else keeps apart and restarts
     * by these groups, as Kubernetes does with the pods of a StatefulSet.
     */
    NAMES;

    private static final Pattern NUMBERED = Pattern.compile(".+-(\\d{1,4})-(\\d{1,4})");

    /** Whether the node of an agent can have a place in a new cluster of that size. */
    public boolean admits(ClusterSettings settings, String agent) {
        if (this == SPREAD) {
            return true;
        }
        Matcher name = NUMBERED.matcher(agent);
        return name.matches()
                && Integer.parseInt(name.group(1)) < settings.shards()
                && Integer.parseInt(name.group(2)) <= settings.replicas();
    }

    /** All shards of a new cluster; absent while nodes are missing. */
    public Optional<List<Shard>> plan(ClusterSettings settings, List<Node> usable) {
        List<Node> nodes =
                usable.stream().filter(node -> admits(settings, node.agent())).toList();
        if (nodes.size() < settings.nodes()) {
            return Optional.empty();
        }
        return this == SPREAD
                ? Optional.of(FormationPlacement.plan(settings, nodes))
                : NamedGroups.of(settings, FormationPlacement.byAgent(nodes)).map(FormationPlacement::shards);
    }
}
