package io.slotkeeper.core.plan;

import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The assignment that {@link MemoryPlanner} works on, with the rules for what a shard may receive. A shard is a
 * {@link Bin}, and its <em>level</em> is its size divided by its weight. Not thread-safe.
 */
final class MemoryLayout {
    /** Keeps the levels finite for extreme weights. It is relative to the highest weight. */
    private static final double MIN_WEIGHT = 1e-6;

    private static final int BISECTIONS = 80;

    /** A slot is large above this fraction of the average shard, unless average slots are nearly that large. */
    private static final double LARGE_FRACTION = 0.02;

    private static final int LARGE_SLOT_MULTIPLE = 4;

    private final SlotSizes sizes;
    private final SlotSet pinned;
    private final List<Bin> bins = new ArrayList<>();
    private final Bin[] origin = new Bin[KeySlot.SLOTS];
    private final Bin[] owner = new Bin[KeySlot.SLOTS];
    private final long total;
    private final long averageBytes;
    private final long largeBytes;
    private final double totalWeight;
    private final double initialPeak;

    /** One shard. */
    static final class Bin {
        final String id;
        final double weight;
        private final long memoryLeft;
        private final BitSet slots = new BitSet();
        private long initialBytes;
        private long bytes;
        /** The size of the large and the pinned slots, which cannot be handed over in ranges. */
        private long indivisibleBytes;
        /** The size of the slots from other shards. They may all arrive before any slot has left. */
        private long incomingBytes;

        /** How many of the slots from other shards have a largest key of each size. */
        private final NavigableMap<Long, Integer> incomingKeys = new TreeMap<>();

        private Bin(String id, double weight, long memoryLeft) {
            this.id = id;
            this.weight = weight;
            this.memoryLeft = memoryLeft;
        }

        private long largestIncomingKey() {
            return incomingKeys.isEmpty() ? 0 : incomingKeys.lastKey();
        }

        long bytes() {
            return bytes;
        }

        long indivisibleBytes() {
            return indivisibleBytes;
        }

        boolean isDrained() {
            return weight == 0;
        }

        /** Returns the level that the shard would have at the given size. */
        double level(long size) {
            return size == 0 ? 0 : size / weight;
        }

        double level() {
            return level(bytes);
        }
    }

    MemoryLayout(
            Ownership current, ShardWeights weights, SlotSizes sizes, Map<String, Long> memoryLeft, SlotSet pinned) {
        this.sizes = sizes;
        this.pinned = pinned;
        double highest = Collections.max(weights.weights().values());
        weights.weights()
                .forEach((id, weight) -> bins.add(new Bin(
                        id,
                        weight == 0 ? 0 : Math.max(MIN_WEIGHT, weight / highest),
                        memoryLeft.getOrDefault(id, Long.MAX_VALUE))));
        total = IntStream.range(0, KeySlot.SLOTS).mapToLong(this::bytes).sum();
        totalWeight = bins.stream().mapToDouble(bin -> bin.weight).sum();
        averageBytes = total / receivers().size();
        largeBytes = Math.max((long) (averageBytes * LARGE_FRACTION), LARGE_SLOT_MULTIPLE * total / KeySlot.SLOTS);
        for (Bin bin : bins) {
            current.slots(bin.id).stream().forEach(slot -> {
                origin[slot] = bin;
                owner[slot] = bin;
                count(slot, 1);
            });
            bin.initialBytes = bin.bytes;
        }
        initialPeak = peak();
    }

    /** Returns the size of a slot. An empty slot counts as one byte, so that empty slots are spread evenly too. */
    long bytes(int slot) {
        return Math.max(1, sizes.bytes(slot));
    }

    /** Returns the average size of the shards that have a weight. */
    long averageBytes() {
        return averageBytes;
    }

    /** Returns the size above which a slot is placed individually. */
    long largeBytes() {
        return largeBytes;
    }

    boolean isLarge(int slot) {
        return bytes(slot) > largeBytes;
    }

    boolean isPinned(int slot) {
        return pinned.contains(slot) && !origin[slot].isDrained();
    }

    Bin owner(int slot) {
        return owner[slot];
    }

    List<Bin> bins() {
        return Collections.unmodifiableList(bins);
    }

    /** Returns the shards that may own slots. */
    List<Bin> receivers() {
        return bins.stream().filter(bin -> !bin.isDrained()).toList();
    }

    /** Returns the shards whose value is above the limit, the highest value first. */
    List<Bin> descending(ToDoubleFunction<Bin> value, double limit) {
        double[] values = bins.stream().mapToDouble(value).toArray();
        return IntStream.range(0, values.length)
                .filter(bin -> values[bin] > limit)
                .boxed()
                .sorted((one, other) -> Double.compare(values[other], values[one]))
                .map(bins::get)
                .toList();
    }

    /** Returns the matching slots of a shard in ascending order. */
    int[] slots(Bin bin, IntPredicate filter) {
        return bin.slots.stream().filter(filter).toArray();
    }

    /** Returns the large slots, the largest first. */
    List<Integer> largeSlots() {
        return IntStream.range(0, KeySlot.SLOTS)
                .filter(this::isLarge)
                .boxed()
                .sorted(Comparator.comparingLong(slot -> -bytes(slot)))
                .toList();
    }

    /** Returns the size that a shard would have if slots could be split. */
    long share(Bin bin) {
        return Math.round(total * bin.weight / totalWeight);
    }

    /** Returns the highest level. It is infinite while a drained shard has slots. */
    double peak() {
        return bins.stream().mapToDouble(Bin::level).max().orElseThrow();
    }

    /**
     * Returns how many more bytes a shard may receive. It must stay below its memory limit, where a key counts twice
     * while it arrives, and below the initial level of the fullest shard.
     */
    long room(Bin bin) {
        if (bin.isDrained()) {
            return 0;
        }
        long belowPeak = (long) (initialPeak * bin.weight - bin.initialBytes);
        return Math.max(0, Math.min(belowPeak, bin.memoryLeft - bin.largestIncomingKey()) - bin.incomingBytes);
    }

    /** Returns whether the memory limit keeps a shard from reaching its share. */
    boolean lacksMemory(Bin bin) {
        return bin.memoryLeft - bin.largestIncomingKey() < share(bin) - bin.initialBytes;
    }

    /** Returns whether a slot may move. A shard keeps its last slot, because it would otherwise count as drained. */
    boolean canMove(int slot, Bin to) {
        Bin from = owner[slot];
        if (from == to || to.isDrained() || isPinned(slot) || (from.bytes == bytes(slot) && !from.isDrained())) {
            return false;
        }
        return to == origin[slot]
                || (bytes(slot) <= room(to)
                        && to.incomingBytes + bytes(slot) + sizes.largestKeyBytes(slot) <= to.memoryLeft);
    }

    void move(int slot, Bin to) {
        if (owner[slot] != to) {
            count(slot, -1);
            owner[slot] = to;
            count(slot, 1);
        }
    }

    private void count(int slot, int sign) {
        Bin bin = owner[slot];
        long change = sign * bytes(slot);
        bin.slots.set(slot, sign > 0);
        bin.bytes += change;
        bin.indivisibleBytes += isLarge(slot) || isPinned(slot) ? change : 0;
        if (bin != origin[slot]) {
            bin.incomingBytes += change;
            bin.incomingKeys.merge(sizes.largestKeyBytes(slot), sign, (a, b) -> a + b == 0 ? null : a + b);
        }
    }

    /** Returns the common level that the shards reach if only small slots move. */
    double waterLevel() {
        long[] highest = bins.stream().mapToLong(this::highestTarget).toArray();
        double low = 0;
        double high = total / MIN_WEIGHT;
        for (int i = 0; i < BISECTIONS; i++) {
            double middle = (low + high) / 2;
            long sum = 0;
            for (int bin = 0; bin < highest.length; bin++) {
                sum += target(bins.get(bin), middle, highest[bin]);
            }
            if (sum <= total) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Returns the size nearest to a level that a shard can reach if only small slots move. */
    long target(Bin bin, double level) {
        return target(bin, level, highestTarget(bin));
    }

    private long highestTarget(Bin bin) {
        return bin.bytes + Math.min(total, room(bin));
    }

    private static long target(Bin bin, double level, long highest) {
        return Math.max(bin.indivisibleBytes, Math.min(highest, (long) (level * bin.weight)));
    }

    /** Returns the owner of each slot, for {@link #restore}. */
    List<Bin> snapshot() {
        return List.copyOf(Arrays.asList(owner));
    }

    void restore(List<Bin> snapshot) {
        IntStream.range(0, KeySlot.SLOTS).forEach(slot -> move(slot, snapshot.get(slot)));
    }

    Ownership ownership() {
        Map<String, SlotSet> owned = new HashMap<>();
        bins.forEach(bin -> owned.put(bin.id, SlotSet.ofSlots(bin.slots.stream())));
        return Ownership.of(owned);
    }
}
