package io.slotkeeper.core.plan;

import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How slots are spread where a plan may choose.
 *
 * @param placement by which rule
 * @param weights by shard, 1 for a shard that is not named
 */
public record Spread(Placement placement, SortedMap<String, Double> weights) {
    /** The same for all shards. */
    public static final Spread EVEN = new Spread(Placement.BALANCED, Map.of());

    public Spread {
        Objects.requireNonNull(placement);
        weights = Collections.unmodifiableSortedMap(new TreeMap<>(weights));
    }

    public Spread(Placement placement, Map<String, Double> weights) {
        this(placement, new TreeMap<>(weights));
    }
}
