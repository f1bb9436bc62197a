package io.slotkeeper.core.plan;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardIdOrder;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * An assignment of slots to shards, used for planning. Immutable.
 *
 * @param shards the slots of each shard, sorted by shard id. A shard may own no slots, and no slot has two owners
 */
public record Ownership(SortedMap<String, SlotSet> shards) {
    public Ownership {
        SortedMap<String, SlotSet> sorted = new TreeMap<>(ShardIdOrder.INSTANCE);
        sorted.putAll(shards);
        shards = Collections.unmodifiableSortedMap(sorted);
        int slots = shards.values().stream().mapToInt(SlotSet::size).sum();
        if (slots != covered(shards).size()) {
            throw new IllegalArgumentException("a slot has two owners in " + shards);
        }
    }

    public static Ownership of(Map<String, SlotSet> shards) {
        return new Ownership(new TreeMap<>(shards));
    }

    public static Ownership of(SlotMap map) {
        return of(map.shards().stream().collect(Collectors.toMap(Shard::id, Shard::slots)));
    }

    /** Returns the slots of a shard; empty for an unknown shard. */
    public SlotSet slots(String shard) {
        return shards.getOrDefault(shard, SlotSet.empty());
    }

    /** Returns all slots that have an owner. */
    public SlotSet covered() {
        return covered(shards);
    }

    private static SlotSet covered(Map<String, SlotSet> shards) {
        return shards.values().stream().reduce(SlotSet.empty(), SlotSet::union);
    }
}
