package io.slotkeeper.core.plan;

import io.slotkeeper.core.map.ShardIdOrder;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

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
final class SlotDealer {
    private final SortedMap<String, SlotSet> owned;
    private final NavigableMap<String, Integer> lacking = new TreeMap<>(ShardIdOrder.INSTANCE);

    /**
     * Creates a redistribution that starts from the current assignment.
     *
     * @param counts the target number of slots for each shard. The sum must equal the number of slots that are
     *     currently owned
     */
    SlotDealer(Ownership current, SortedMap<String, Integer> counts) {
        owned = new TreeMap<>(current.shards());
        counts.forEach((shard, count) -> {
            owned.putIfAbsent(shard, SlotSet.empty());
            lacking.put(shard, count - current.slots(shard).size());
        });
    }

    Ownership deal() {
        List<SlotRange> given = new ArrayList<>();
        lacking.forEach((shard, lack) -> {
            if (lack < 0) {
                given.addAll(give(shard, -lack));
            }
        });
        lacking.values().removeIf(lack -> lack <= 0);
        given.forEach(this::take);
        return new Ownership(owned);
    }

    private List<SlotRange> give(String shard, int count) {
        List<SlotRange> shortestFirst = new ArrayList<>(owned.get(shard).ranges());
        shortestFirst.sort(Comparator.comparingInt(SlotRange::size));
        List<SlotRange> given = new ArrayList<>();
        int left = count;
        for (SlotRange range : shortestFirst) {
            int size = Math.min(left, range.size());
            if (size > 0) {
                given.add(new SlotRange(range.last() - size + 1, range.last()));
            }
            left -= size;
        }
        owned.merge(shard, SlotSet.of(given), SlotSet::minus);
        return given;
    }

    private void take(SlotRange range) {
        Deque<SlotRange> left = new ArrayDeque<>(List.of(range));
        while (!left.isEmpty()) {
            takePart(left.pop()).ifPresent(left::push);
        }
    }

    /** Assigns as much of the range as its receiver needs, and returns the rest. */
    private Optional<SlotRange> takePart(SlotRange range) {
        Optional<String> below = taker(range.first() - 1);
        Optional<String> above = taker(range.last() + 1);
        String taker = below.or(() -> above).orElseGet(this::neediest);
        boolean fromTop = below.isEmpty() && above.isPresent();
        int size = Math.min(range.size(), lacking.get(taker));
        SlotRange part = fromTop
                ? new SlotRange(range.last() - size + 1, range.last())
                : new SlotRange(range.first(), range.first() + size - 1);
        owned.merge(taker, SlotSet.of(part), SlotSet::union);
        lacking.computeIfPresent(taker, (shard, lack) -> lack == size ? null : lack - size);
        if (size == range.size()) {
            return Optional.empty();
        }
        return Optional.of(
                fromTop
                        ? new SlotRange(range.first(), part.first() - 1)
                        : new SlotRange(part.last() + 1, range.last()));
    }

    /** Returns the owner of the slot if that shard is below its target count. */
    private Optional<String> taker(int slot) {
        return slot < 0 || slot >= KeySlot.SLOTS
                ? Optional.empty()
                : lacking.keySet().stream()
                        .filter(shard -> owned.get(shard).contains(slot))
                        .findFirst();
    }

    private String neediest() {
        Comparator<String> byLack = Comparator.comparingInt(lacking::get);
        return lacking.keySet().stream()
                .max(byLack.thenComparing(ShardIdOrder.INSTANCE.reversed()))
                .orElseThrow();
    }
}
