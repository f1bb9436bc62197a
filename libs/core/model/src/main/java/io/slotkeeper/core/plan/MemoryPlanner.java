package io.slotkeeper.core.plan;

import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.plan.MemoryLayout.Bin;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Plans a rebalance that gives each shard its weighted share of the memory. Pure and deterministic.
 *
 * <p>A round first places the large slots one by one ({@link LargeSlotPlacer}), and then levels the shards with runs of
 * small slots ({@link SmallSlotPlacer}). A round is kept only if it changes some shard by more than the tolerance and
 * does not raise the highest level. Rounds repeat until one is discarded. Planning again therefore finds nothing to
 * move, unless the following limits have held this plan back.
 *
 * <p>In whatever order the slots move, no shard exceeds its memory limit or gets fuller than the fullest shard was,
 * relative to its weight. The result is a local optimum: two large slots are never swapped.
 */
public final class MemoryPlanner {
    /** The tolerance, as a fraction of the average shard. */
    private static final double TOLERANCE = 0.05;

    private static final long MIN_TOLERANCE_BYTES = 64 << 10;
    private static final int MAX_ROUNDS = 8;

    private final Ownership current;
    private final ShardWeights weights;
    private final SlotSizes sizes;
    private final MemoryLayout layout;
    private final long toleranceBytes;

    /** The migrations and their effect. */
    public record Plan(MovePlan moves, MemoryBalance balance) {}

    private MemoryPlanner(
            Ownership current, ShardWeights weights, SlotSizes sizes, Map<String, Long> memoryLeft, SlotSet pinned) {
        this.current = current;
        this.weights = weights;
        this.sizes = sizes;
        this.layout = new MemoryLayout(current, weights, sizes, memoryLeft, pinned);
        this.toleranceBytes = Math.max(MIN_TOLERANCE_BYTES, (long) (layout.averageBytes() * TOLERANCE));
    }

    /**
     * Returns the weights of all shards. A shard that is not listed has weight 1, or 0 if it is drained, which means
     * that it has no slots.
     *
     * @throws PlanRefusedException if a weight is invalid, or the slots of the map cannot be redistributed
     */
    public static ShardWeights weights(SlotMap map, Map<String, Double> given) {
        Map<String, Double> all = new TreeMap<>(given);
        map.shards().stream()
                .filter(shard -> shard.slots().isEmpty())
                .forEach(shard -> all.putIfAbsent(shard.id(), 0.0));
        return SlotPlanner.rebalanceWeights(map, all);
    }

    /**
     * Plans the rebalance.
     *
     * @param current an assignment of all slots
     * @param memoryLeft the bytes that each shard can still receive; a shard that is not listed has no limit
     * @param pinned slots that must stay, unless their shard has weight 0
     * @throws PlanRefusedException if the slots of a shard with weight 0 do not fit into the other shards
     */
    public static Plan plan(
            Ownership current, ShardWeights weights, SlotSizes sizes, Map<String, Long> memoryLeft, SlotSet pinned) {
        return new MemoryPlanner(current, weights, sizes, memoryLeft, pinned).plan();
    }

    private Plan plan() {
        int rounds = 0;
        while (rounds < MAX_ROUNDS && improve()) {
            rounds++;
        }
        Ownership desired = layout.ownership();
        MovePlan moves = MovePlan.between(current, desired);
        return new Plan(
                moves,
                new MemoryBalance(
                        layout.bins().stream().map(bin -> change(bin, desired)).toList(),
                        moves.moves().stream()
                                .mapToLong(move -> sizes.bytes(move.slots()))
                                .sum(),
                        toleranceBytes,
                        layout.largeSlots().stream()
                                .filter(this::isOversized)
                                .map(slot ->
                                        new MemoryBalance.OversizedSlot(slot, layout.owner(slot).id, sizes.bytes(slot)))
                                .toList()));
    }

    /** Runs one round, and returns whether it was kept. */
    private boolean improve() {
        List<Bin> owners = layout.snapshot();
        List<Bin> bins = layout.bins();
        long[] before = bins.stream().mapToLong(Bin::bytes).toArray();
        double peak = layout.peak();

        new LargeSlotPlacer(layout).place();
        SmallSlotPlacer small = new SmallSlotPlacer(layout);
        small.place();
        small.emptyDrainedShards();

        boolean significant = Double.isInfinite(peak)
                || IntStream.range(0, before.length)
                        .anyMatch(i -> Math.abs(bins.get(i).bytes() - before[i]) > toleranceBytes);
        if (significant && layout.peak() <= peak) {
            return true;
        }
        layout.restore(owners);
        return false;
    }

    private MemoryBalance.ShardChange change(Bin bin, Ownership desired) {
        SlotSet before = current.slots(bin.id);
        SlotSet after = desired.slots(bin.id);
        return new MemoryBalance.ShardChange(
                bin.id,
                weights.of(bin.id),
                sizes.bytes(before),
                sizes.bytes(after),
                before.size(),
                after.size(),
                layout.lacksMemory(bin) && bin.bytes() < layout.share(bin) - toleranceBytes);
    }

    /** Returns whether the slot's shard stays above its share, and any other shard would be about as full with it. */
    private boolean isOversized(int slot) {
        Bin owner = layout.owner(slot);
        double improved = owner.level(owner.bytes() - toleranceBytes);
        return owner.indivisibleBytes() > layout.share(owner) + toleranceBytes
                && layout.receivers().stream().allMatch(to -> to.level(to.bytes() + layout.bytes(slot)) > improved);
    }
}
