package io.slotkeeper.core.plan;

import io.slotkeeper.core.plan.MemoryLayout.Bin;
import io.slotkeeper.core.slot.KeySlot;
import java.util.Arrays;
import java.util.stream.Stream;

/** Levels the shards with runs of small slots, for {@link MemoryPlanner}. Each pair of shards exchanges one run. */
record SmallSlotPlacer(MemoryLayout layout) {
    /** One more range in the slot map is as undesirable as moving this many more slots for the same bytes. */
    private static final int RANGE_COST = 256;

    void place() {
        double water = layout.waterLevel();
        // A shard may gain a surplus by receiving a run.
        for (Bin from : layout.descending(bin -> surplus(bin, water), Double.NEGATIVE_INFINITY)) {
            if (surplus(from, water) > 0) {
                giveAwaySurplus(from, water);
            }
        }
    }

    private void giveAwaySurplus(Bin from, double water) {
        int[] slots = smallSlots(from);
        for (Bin to : layout.descending(bin -> -surplus(bin, water), 0)) {
            long surplus = surplus(from, water);
            long deficit = -surplus(to, water);
            if (surplus <= 0) {
                return;
            }
            boolean matters = from.isDrained() || Math.max(surplus, deficit) > layout.largeBytes() / 2;
            if (matters && moveRun(slots, to, Math.min(surplus, deficit))) {
                slots = smallSlots(from);
            }
        }
    }

    private long surplus(Bin bin, double water) {
        return bin.bytes() - layout.target(bin, water);
    }

    private int[] smallSlots(Bin bin) {
        return layout.slots(bin, slot -> !layout.isLarge(slot) && !layout.isPinned(slot));
    }

    /** Moves the cheapest run of the slots that has about the wanted size, and returns whether there is one. */
    private boolean moveRun(int[] slots, Bin to, long wanted) {
        long[] bytesBefore = new long[slots.length + 1];
        int[] gapsUpTo = new int[slots.length];
        for (int i = 0; i < slots.length; i++) {
            bytesBefore[i + 1] = bytesBefore[i] + layout.bytes(slots[i]);
            gapsUpTo[i] = i == 0 ? 0 : gapsUpTo[i - 1] + newRangesInGap(slots[i - 1], slots[i], to);
        }
        // Rounding to the nearest slot keeps the errors of many runs from adding up on one shard.
        long halfSlot = Arrays.stream(slots).mapToLong(layout::bytes).max().orElse(0) / 2;
        long limit = Math.min(layout.room(to), wanted + Math.min(halfSlot, wanted));
        int[] best = {};
        long bestCost = Long.MAX_VALUE;
        int end = 0;
        for (int start = 0; start < slots.length; start++) {
            int previousEnd = end;
            end = Math.max(end, start);
            while (end < slots.length && bytesBefore[end + 1] - bytesBefore[start] <= limit) {
                end++;
            }
            // A run that ends where the previous one did is only a part of that run.
            if (end > Math.max(start, previousEnd) && bytesBefore[end] - bytesBefore[start] > wanted / 2) {
                int newRanges = gapsUpTo[end - 1]
                        - gapsUpTo[start]
                        + newRangesAt(slots[start], slots[start] - 1, to)
                        + newRangesAt(slots[end - 1], slots[end - 1] + 1, to);
                long cost = end - start + (long) RANGE_COST * newRanges;
                if (cost < bestCost) {
                    bestCost = cost;
                    best = new int[] {start, end};
                }
            }
        }
        if (best.length > 0) {
            Arrays.stream(slots, best[0], best[1]).forEach(slot -> moveIfAllowed(slot, to));
        }
        return best.length > 0;
    }

    private void moveIfAllowed(int slot, Bin to) {
        if (layout.canMove(slot, to)) {
            layout.move(slot, to);
        }
    }

    private int newRangesInGap(int before, int after, Bin to) {
        return after == before + 1 ? 0 : newRangesAt(before, before + 1, to) + newRangesAt(after, after - 1, to);
    }

    /** Returns how the number of ranges changes if a slot moves, and its neighbor does not. */
    private int newRangesAt(int slot, int neighbor, Bin to) {
        if (neighbor < 0 || neighbor == KeySlot.SLOTS) {
            return 0;
        }
        Bin other = layout.owner(neighbor);
        if (other == to) {
            return -1;
        }
        return other == layout.owner(slot) ? 1 : 0;
    }

    /**
     * Hands out the slots that rounding has left on drained shards.
     *
     * @throws PlanRefusedException if no shard has room for one of them
     */
    void emptyDrainedShards() {
        for (Bin from : layout.bins()) {
            int[] left = from.isDrained() ? layout.slots(from, slot -> true) : new int[0];
            for (int slot : left) {
                layout.move(slot, receiverOf(slot));
            }
        }
    }

    /** Prefers the owner of a neighboring slot, unless that shard is clearly fuller than the emptiest one. */
    private Bin receiverOf(int slot) {
        Bin emptiest = LargeSlotPlacer.emptiestFor(layout, slot)
                .orElseThrow(() -> new PlanRefusedException(
                        PlanRefusal.NOT_ENOUGH_MEMORY,
                        "shard " + layout.owner(slot).id + " has weight 0, but no other shard has room for its slot "
                                + slot + "; raise maxmemory with `slotkeeper settings set`, or add a shard first"));
        double acceptable = emptiest.level(emptiest.bytes() + layout.largeBytes());
        return Stream.of(Math.max(0, slot - 1), Math.min(KeySlot.SLOTS - 1, slot + 1))
                .map(layout::owner)
                .filter(to -> layout.canMove(slot, to) && to.level(to.bytes() + layout.bytes(slot)) <= acceptable)
                .findFirst()
                .orElse(emptiest);
    }
}
