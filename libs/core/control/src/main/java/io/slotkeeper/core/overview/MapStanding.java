package io.slotkeeper.core.overview;

import java.util.HashSet;
import java.util.Set;

/**
 * The parts of its slot map that a coordinator withholds from clients, as decided by {@link MapEvidence}.
 *
 * @param outdated the IDs of the shards whose nodes contradict the map
 * @param unknown the IDs of the shards for which there is no evidence
 * @param servesMap whether the map may be served as a whole
 * @param acceptsClients whether anything is left to serve. Groups are independent, but a cluster needs its whole map
 */
public record MapStanding(Set<String> outdated, Set<String> unknown, boolean servesMap, boolean acceptsClients) {
    /** Nothing is withheld. */
    public static final MapStanding SERVED = new MapStanding(Set.of(), Set.of(), true, true);

    /** The reason that every interface gives for a refusal. */
    public static final String REFUSAL =
            "this coordinator has no leader, and its agents do not confirm its map; ask another coordinator";

    public MapStanding {
        outdated = Set.copyOf(outdated);
        unknown = Set.copyOf(unknown);
    }

    /** Returns whether clients may be told where the nodes of this shard are. */
    public boolean serves(String shard) {
        boolean servesNothing = !servesMap && outdated.isEmpty();
        return !servesNothing && !outdated.contains(shard) && !unknown.contains(shard);
    }

    /** Returns the IDs of the shards that are not served. */
    public Set<String> withheld() {
        Set<String> all = new HashSet<>(outdated);
        all.addAll(unknown);
        return all;
    }

    /** Returns whether something has been withheld, or has proved outdated, since an earlier standing. */
    public boolean isWorseThan(MapStanding earlier) {
        return !earlier.outdated.containsAll(outdated)
                || !earlier.withheld().containsAll(unknown)
                || (earlier.servesMap && !servesMap);
    }
}
