package io.slotkeeper.core.plan;

import io.slotkeeper.core.map.ShardIdOrder;
import io.slotkeeper.core.plan.ShardWeights.Share;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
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
 *   <li>The surplus of each shard goes to shards below their target count; see {@link #redistribute}.
 * </ol>
 */
final class BalancedPlacement {
    private final SortedMap<String, SlotSet> owned;
    private final NavigableMap<String, Integer> deficits = new TreeMap<>(ShardIdOrder.INSTANCE);

    /**
     * Creates a redistribution that starts from the current assignment.
     *
     * @param counts the target number of slots for each shard. The sum must equal the number of slots that are
     *     currently owned
     */
    private BalancedPlacement(Ownership current, SortedMap<String, Integer> counts) {
        owned = new TreeMap<>(current.shards());
        counts.forEach((shard, count) -> {
            owned.putIfAbsent(shard, SlotSet.empty());
            deficits.put(shard, count - current.slots(shard).size());
        });
    }

    static Ownership place(Ownership current, ShardWeights weights) {
        SortedMap<String, Integer> counts = counts(current, weights);
        return new BalancedPlacement(current, counts).redistribute();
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
        return new BalancedPlacement(current, counts).redistribute();
    }

    /**
     * Redistributes slots so that each shard reaches its target count, while keeping ranges long. Only surplus slots move.
     *
     * <ul>
     *   <li>A shard above its target gives up its shortest ranges first. If only part of the last range is needed, it gives
     *       up the upper part.
     *   <li>Each of these ranges goes to a shard below its target that owns an adjacent slot, or else to the shard with the
     *       largest deficit. If the range exceeds that deficit, it is split and the rest is assigned in the same way.
     * </ul>
     */
    private Ownership redistribute() {
        List<SlotRange> surplus = new ArrayList<>();
        deficits.forEach((shard, deficit) -> {
            if (deficit < 0) {
                surplus.addAll(takeSurplus(shard, -deficit));
            }
        });
        deficits.values().removeIf(deficit -> deficit <= 0);
        surplus.forEach(this::assign);
        return new Ownership(owned);
    }

    private List<SlotRange> takeSurplus(String shard, int count) {
        List<SlotRange> shortestFirst = new ArrayList<>(owned.get(shard).ranges());
        shortestFirst.sort(Comparator.comparingInt(SlotRange::size));
        List<SlotRange> surplus = new ArrayList<>();
        int remaining = count;
        for (SlotRange range : shortestFirst) {
            int size = Math.min(remaining, range.size());
            if (size > 0) {
                surplus.add(new SlotRange(range.last() - size + 1, range.last()));
            }
            remaining -= size;
        }
        owned.merge(shard, SlotSet.of(surplus), SlotSet::minus);
        return surplus;
    }

    private void assign(SlotRange range) {
        Deque<SlotRange> remaining = new ArrayDeque<>(List.of(range));
        while (!remaining.isEmpty()) {
            assignPart(remaining.pop()).ifPresent(remaining::push);
        }
    }

    /** Assigns as much of the range as its receiver needs, and returns the rest. */
    private Optional<SlotRange> assignPart(SlotRange range) {
        Optional<String> below = receiver(range.first() - 1);
        Optional<String> above = receiver(range.last() + 1);
        String receiver = below.or(() -> above).orElseGet(this::largestDeficit);
        boolean fromTop = below.isEmpty() && above.isPresent();
        int size = Math.min(range.size(), deficits.get(receiver));
        SlotRange part = fromTop
                ? new SlotRange(range.last() - size + 1, range.last())
                : new SlotRange(range.first(), range.first() + size - 1);
        owned.merge(receiver, SlotSet.of(part), SlotSet::union);
        deficits.computeIfPresent(receiver, (shard, deficit) -> deficit == size ? null : deficit - size);
        if (size == range.size()) {
            return Optional.empty();
        }
        return Optional.of(
                fromTop
                        ? new SlotRange(range.first(), part.first() - 1)
                        : new SlotRange(part.last() + 1, range.last()));
    }

    /** Returns the owner of the slot if that shard is below its target count. */
    private Optional<String> receiver(int slot) {
        return slot < 0 || slot >= KeySlot.SLOTS
                ? Optional.empty()
                : deficits.keySet().stream()
                        .filter(shard -> owned.get(shard).contains(slot))
                        .findFirst();
    }

    private String largestDeficit() {
        Comparator<String> byDeficit = Comparator.comparingInt(deficits::get);
        return deficits.keySet().stream()
                .max(byDeficit.thenComparing(ShardIdOrder.INSTANCE.reversed()))
                .orElseThrow();
    }
}
