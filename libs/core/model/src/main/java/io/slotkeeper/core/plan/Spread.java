package io.slotkeeper.core.plan;

import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The rule for distributing slots when a plan can choose the target shards.
 *
 * @param placement the placement strategy
 * @param weights the weight of each shard; a shard that is not listed has weight 1
 */
public record Spread(Placement placement, SortedMap<String, Double> weights) {
    /** Balanced placement with equal weights. */
    public static final Spread EVEN = new Spread(Placement.BALANCED, Map.of());

    public Spread {
        Objects.requireNonNull(placement);
        weights = Collections.unmodifiableSortedMap(new TreeMap<>(weights));
    }

    public Spread(Placement placement, Map<String, Double> weights) {
        this(placement, new TreeMap<>(weights));
    }
}
