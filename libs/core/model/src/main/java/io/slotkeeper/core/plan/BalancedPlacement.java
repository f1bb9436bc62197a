package io.slotkeeper.core.plan;

import io.slotkeeper.core.map.ShardIdOrder;
import io.slotkeeper.core.plan.ShardWeights.Share;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Gives each shard a number of slots in proportion to its weight, and moves as few slots as possible.
 *
 * <ol>
 *   <li>Each shard gets its exact share, rounded down.
 *   <li>The remaining slots go, one each, to shards whose share has a fraction. Shards that currently own more than
 *       their rounded share come first, because each then gives up one slot less. Ties are broken by the larger
 *       fraction, and then by shard id.
 *   <li>The surplus of each shard goes to shards below their target count; see {@link SlotRedistributor}.
 * </ol>
 */
final class BalancedPlacement {
    private BalancedPlacement() {}

    static Ownership place(Ownership current, ShardWeights weights) {
        SortedMap<String, Integer> counts = counts(current, weights);
        return new SlotRedistributor(current, counts).redistribute();
    }

    private static SortedMap<String, Integer> counts(Ownership current, ShardWeights weights) {
        int slots = current.covered().size();
        SortedMap<String, Share> shares = weights.shares(slots);
        SortedMap<String, Integer> counts = new TreeMap<>(ShardIdOrder.INSTANCE);
        current.shards().keySet().forEach(shard -> counts.put(shard, 0));
        shares.forEach((shard, share) -> counts.put(shard, share.whole()));
        int remaining =
                slots - counts.values().stream().mapToInt(Integer::intValue).sum();
        Comparator<Map.Entry<String, Share>> order = Comparator.comparing(
                e -> current.slots(e.getKey()).size() <= e.getValue().whole());
        List<String> next = shares.entrySet().stream()
                .filter(e -> !e.getValue().isExact())
                .sorted(order.thenComparing(e -> e.getValue().remainder(), Comparator.reverseOrder())
                        .thenComparing(Map.Entry::getKey, ShardIdOrder.INSTANCE))
                .map(Map.Entry::getKey)
                .toList();
        next.subList(0, remaining).forEach(shard -> counts.merge(shard, 1, Integer::sum));
        return counts;
    }

    /**
     * Assigns the drained shard's slots one at a time, each to the shard with the fewest slots relative to its weight.
     */
    static Ownership drain(Ownership current, String drained, ShardWeights weights) {
        SortedMap<String, Integer> counts = new TreeMap<>(ShardIdOrder.INSTANCE);
        current.shards().forEach((shard, slots) -> counts.put(shard, slots.size()));
        List<String> receivers = new ArrayList<>(counts.keySet());
        receivers.removeIf(shard -> shard.equals(drained) || weights.of(shard) == 0);
        Comparator<String> byRelativeLoad = Comparator.comparingDouble(s -> (counts.get(s) + 1) / weights.of(s));
        for (int slot = 0; slot < current.slots(drained).size(); slot++) {
            counts.merge(receivers.stream().min(byRelativeLoad).orElseThrow(), 1, Integer::sum);
        }
        counts.put(drained, 0);
        return new SlotRedistributor(current, counts).redistribute();
    }
}
