package io.slotkeeper.core.plan;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How the nodes of a new cluster are grouped into shards. Pure and deterministic. */
public enum Grouping {
    /**
     * Groups the nodes so that the members of a shard share as few hosts and zones as possible; see
     * {@link FormationPlacement}.
     */
    SPREAD,
    /**
     * Groups the nodes by name, regardless of their location: agent {@code NAME-S-N} is node N of shard S, both counted
     * from 0. This suits nodes that another system spreads and restarts in these groups, as Kubernetes does with the
     * pods of a StatefulSet.
     */
    NAMES;

    private static final Pattern NUMBERED = Pattern.compile(".+-(\\d{1,4})-(\\d{1,4})");

    /** Returns whether an agent's node can be part of a new cluster of that size. */
    public boolean admits(ClusterSettings settings, String agent) {
        if (this == SPREAD) {
            return true;
        }
        Matcher name = NUMBERED.matcher(agent);
        return name.matches()
                && Integer.parseInt(name.group(1)) < settings.shards()
                && Integer.parseInt(name.group(2)) <= settings.replicas();
    }

    /** Returns all shards of a new cluster, or empty while nodes are missing. */
    public Optional<List<Shard>> plan(ClusterSettings settings, List<Node> usable, NodePreferences preferences) {
        List<Node> nodes =
                usable.stream().filter(node -> admits(settings, node.agent())).toList();
        if (nodes.size() < settings.nodes()) {
            return Optional.empty();
        }
        return this == SPREAD
                ? Optional.of(FormationPlacement.plan(settings, nodes, preferences))
                : NamedGroups.of(settings, FormationPlacement.byAgent(nodes), preferences)
                        .map(FormationPlacement::shards);
    }
}
