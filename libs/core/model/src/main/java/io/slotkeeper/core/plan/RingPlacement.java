package io.slotkeeper.core.plan;

import io.slotkeeper.core.map.ShardIdOrder;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotSet;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Places slots by consistent hashing with virtual nodes and bounded load.
 *
 * <ul>
 *   <li>Slot n lies at n / 16384 of the ring. A shard of weight 1 has 128 points on the ring, hashed from its id.
 *   <li>Slots are placed in ascending order. Each slot goes to the shard of the next point on the ring, skipping full
 *       shards.
 *   <li>A shard is full at 1.1 times its share, rounded up.
 * </ul>
 *
 * <p>Slots are not hashed again, because they are already hashes of keys. A shard therefore owns about as many ranges
 * as it has points. More points make the load and the migrations more even, but make the slot map longer.
 * {@code docs/placement.md} has the measurements.
 */
final class RingPlacement {
    static final int POINTS = 128;
    static final double LOAD_BOUND = 1.1;
    private static final double MAX_WEIGHT = 64;
    private static final long SLOT_STEP = Long.MAX_VALUE / KeySlot.SLOTS + 1;

    private final NavigableMap<Long, String> ring = new TreeMap<>();
    private final SortedMap<String, Integer> capacity = new TreeMap<>(ShardIdOrder.INSTANCE);

    private RingPlacement(ShardWeights weights, int slots) {
        double sum = weights.weights().values().stream()
                .mapToDouble(Double::doubleValue)
                .sum();
        weights.weights().forEach((shard, weight) -> {
            addPoints(shard, weight);
            capacity.put(shard, (int) Math.ceil(LOAD_BOUND * slots * (weight / sum)));
        });
    }

    static Ownership place(Ownership current, ShardWeights weights) {
        SlotSet slots = current.covered();
        SortedMap<String, SlotSet> emptyAssignment = new TreeMap<>(current.shards());
        emptyAssignment.replaceAll((shard, owned) -> SlotSet.empty());
        return new RingPlacement(weights, slots.size()).place(slots, emptyAssignment);
    }

    /** Assigns each slot of the drained shard to the next shard on the ring that is not full. No other slot moves. */
    static Ownership drain(Ownership current, String drained, ShardWeights weights) {
        SortedMap<String, Double> others = new TreeMap<>(weights.weights());
        others.put(drained, 0.0);
        RingPlacement placement =
                new RingPlacement(new ShardWeights(others), current.covered().size());
        SortedMap<String, SlotSet> kept = new TreeMap<>(current.shards());
        SlotSet slots = kept.put(drained, SlotSet.empty());
        kept.forEach((shard, owned) -> placement.capacity.merge(shard, owned.size(), (a, b) -> a - b));
        return placement.place(slots, kept);
    }

    private Ownership place(SlotSet slots, SortedMap<String, SlotSet> kept) {
        Map<String, List<Integer>> placed =
                slots.stream().boxed().collect(Collectors.groupingBy(this::assign, TreeMap::new, Collectors.toList()));
        placed.forEach((shard, shardSlots) ->
                kept.merge(shard, SlotSet.ofSlots(shardSlots.stream().mapToInt(Integer::intValue)), SlotSet::union));
        return new Ownership(kept);
    }

    private String assign(int slot) {
        String owner = ownerOf(slot);
        capacity.merge(owner, -1, Integer::sum);
        return owner;
    }

    /**
     * Returns the next shard on the ring that has capacity. The capacities add up to at least the number of slots, so
     * one turn is enough.
     */
    private String ownerOf(int slot) {
        long position = slot * SLOT_STEP;
        Map.Entry<Long, String> point = ring.ceilingEntry(position);
        for (int steps = 0; steps <= ring.size(); steps++) {
            if (point == null) {
                point = ring.firstEntry();
            }
            if (capacity.get(point.getValue()) > 0) {
                return point.getValue();
            }
            point = ring.higherEntry(point.getKey());
        }
        throw new IllegalStateException("no shard has room for slot " + slot);
    }

    private void addPoints(String shard, double weight) {
        if (weight > MAX_WEIGHT) {
            throw new PlanRefusedException(
                    PlanRefusal.BAD_WEIGHT,
                    "the weight of shard " + shard + " is " + weight
                            + "; with ring placement the normal weight is 1 and the maximum is " + (int) MAX_WEIGHT
                            + "; divide all weights by the same number");
        }
        long points = weight == 0 ? 0 : Math.max(1, Math.round(weight * POINTS));
        for (int i = 0; i < points; i++) {
            // If two shards hash to the same point, the lower id wins, regardless of the insertion order.
            ring.merge(hash(shard + "#" + i), shard, (a, b) -> ShardIdOrder.INSTANCE.compare(a, b) <= 0 ? a : b);
        }
    }

    /**
     * Returns a non-negative hash: FNV-1a followed by the SplitMix64 finalizer, because FNV alone maps similar names
     * close together.
     */
    private static long hash(String text) {
        long hash = 0xcbf29ce484222325L;
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            hash = (hash ^ (b & 0xff)) * 0x100000001b3L;
        }
        hash = (hash ^ (hash >>> 30)) * 0xbf58476d1ce4e5b9L;
        hash = (hash ^ (hash >>> 27)) * 0x94d049bb133111ebL;
        return (hash ^ (hash >>> 31)) >>> 1;
    }
}
