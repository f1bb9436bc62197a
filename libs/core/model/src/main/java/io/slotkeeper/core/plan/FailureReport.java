package io.slotkeeper.core.plan;

import io.slotkeeper.core.map.InSyncSet;
import io.slotkeeper.core.map.Labeled;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Predicts how the loss of each zone and each host would affect the shards, from the location and the current health of
 * their nodes. Pure.
 *
 * @param losses the zones first, then the hosts, each sorted by name
 */
public record FailureReport(List<Loss> losses) {
    public FailureReport {
        losses = List.copyOf(losses);
    }

    /** A failure domain: a group of nodes that fail together. */
    public enum Domain implements Labeled {
        ZONE,
        HOST
    }

    /** The effect of a loss on one shard. */
    public enum Effect implements Labeled {
        /** The shard loses no node. */
        UNTOUCHED,
        /** The shard loses replicas, and its primary keeps serving. */
        LOSES_REPLICAS,
        /** The primary is lost or was already down, and a replica takes over automatically. */
        FAILS_OVER,
        /** No remaining node is up and in sync, or none would be promoted automatically. */
        LOST
    }

    /**
     * The loss of one zone or host.
     *
     * @param domain zone or host
     * @param name the name of the zone, or the address of the host
     * @param shards the impact on each shard
     */
    public record Loss(Domain domain, String name, List<Impact> shards) {
        public Loss {
            shards = List.copyOf(shards);
        }

        /** Returns whether every shard survives the loss. */
        public boolean isSurvived() {
            return shards.stream().noneMatch(impact -> impact.effect() == Effect.LOST);
        }
    }

    /**
     * The impact of a loss on one shard.
     *
     * @param shard the shard id
     * @param effect the effect on the shard
     * @param survivors the surviving nodes that are in sync; the primary comes first if it is among them
     * @param down the nodes outside the lost domain that cannot help, because they are already down or out of sync
     */
    public record Impact(String shard, Effect effect, List<Node> survivors, List<Node> down) {
        public Impact {
            survivors = List.copyOf(survivors);
            down = List.copyOf(down);
        }
    }

    /**
     * Creates the report for a slot map. Nodes with an empty zone belong to no zone.
     *
     * @param inSync the nodes that are up and hold their shard's current data
     * @param standbys the nodes with priority 0. They can survive, but do not keep a shard available
     */
    public static FailureReport of(SlotMap map, Set<NodeId> inSync, Set<NodeId> standbys) {
        List<Loss> losses = new ArrayList<>();
        for (Domain domain : Domain.values()) {
            Function<Node, String> domainOf = domain == Domain.ZONE ? Node::zone : Node::host;
            SortedSet<String> names = map.shards().stream()
                    .flatMap(Shard::nodes)
                    .map(domainOf)
                    .filter(name -> !name.isEmpty())
                    .collect(Collectors.toCollection(TreeSet::new));
            for (String name : names) {
                Predicate<Node> lost = node -> domainOf.apply(node).equals(name);
                List<Impact> impacts = map.shards().stream()
                        .map(shard -> impact(map, shard, inSync, standbys, lost))
                        .toList();
                losses.add(new Loss(domain, name, impacts));
            }
        }
        return new FailureReport(losses);
    }

    private static Impact impact(
            SlotMap map, Shard shard, Set<NodeId> inSync, Set<NodeId> standbys, Predicate<Node> lost) {
        List<Node> elsewhere = shard.nodes().filter(lost.negate()).toList();
        Map<Boolean, List<Node>> byInSync =
                elsewhere.stream().collect(Collectors.partitioningBy(node -> inSync.contains(node.id())));
        List<Node> survivors = byInSync.get(true);
        Effect effect;
        if (elsewhere.size() == 1 + shard.replicas().size()) {
            effect = Effect.UNTOUCHED;
        } else if (survivors.contains(shard.primary())) {
            effect = Effect.LOSES_REPLICAS;
        } else {
            boolean promotable = survivors.stream().anyMatch(node -> !standbys.contains(node.id()));
            effect = promotable && !mayLoseConfirmedWrites(map, shard, lost) ? Effect.FAILS_OVER : Effect.LOST;
        }
        return new Impact(shard.id(), effect, survivors, byInSync.get(false));
    }

    /** Returns whether the lost replicas are enough to confirm a write by themselves. The shard then waits for them. */
    private static boolean mayLoseConfirmedWrites(SlotMap map, Shard shard, Predicate<Node> lost) {
        InSyncSet set = map.inSyncSets().get(shard.id());
        return set != null && shard.replicas().stream().filter(lost).count() >= set.acks();
    }
}
