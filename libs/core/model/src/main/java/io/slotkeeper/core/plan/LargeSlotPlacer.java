package io.slotkeeper.core.plan;

import io.slotkeeper.core.plan.MemoryLayout.Bin;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Places the slots that are so large that each one matters, for {@link MemoryPlanner}. */
final class LargeSlotPlacer {
    private static final Comparator<Candidate> BEST_FIRST = Comparator.comparingDouble(Candidate::level)
            .thenComparingLong(Candidate::bytes)
            .thenComparingDouble(candidate -> candidate.to().level());

    private final MemoryLayout layout;

    /** The {@linkplain MemoryLayout#waterLevel common level}, kept current while shards are separated. */
    private double water;

    /** A possible move, and the highest level that it leaves on its two shards once small slots have moved too. */
    private record Candidate(int slot, long bytes, Bin to, double level) {}

    LargeSlotPlacer(MemoryLayout layout) {
        this.layout = layout;
    }

    void place() {
        layout.largeSlots().forEach(this::moveIfItFits);
        water = layout.waterLevel();
        layout.descending(bin -> bin.level(bin.indivisibleBytes()), 0).stream()
                .filter(bin -> !bin.isDrained())
                .forEach(this::separate);
    }

    /**
     * Moves a slot that fits into both its owner's surplus and another shard's deficit. That moves no more bytes than
     * small slots would, and keeps the slot counts closer together.
     */
    private void moveIfItFits(int slot) {
        Bin from = layout.owner(slot);
        long bytes = layout.bytes(slot);
        long slack = layout.largeBytes() / 2;
        if (bytes <= from.bytes() - layout.share(from) + slack) {
            emptiestFor(layout, slot)
                    .filter(to -> from.isDrained() || to.bytes() + bytes <= layout.share(to) + slack)
                    .ifPresent(to -> layout.move(slot, to));
        }
    }

    /** Returns the shard that would have the lowest level with the slot, among those that may receive it. */
    static Optional<Bin> emptiestFor(MemoryLayout layout, int slot) {
        return layout.bins().stream()
                .filter(to -> layout.canMove(slot, to))
                .min(Comparator.comparingDouble(to -> to.level(to.bytes() + layout.bytes(slot))));
    }

    /** Takes large slots from a shard while they alone keep it above the others. */
    private void separate(Bin from) {
        for (Optional<Candidate> next = bestMove(from); next.isPresent(); next = bestMove(from)) {
            layout.move(next.get().slot(), next.get().to());
            water = layout.waterLevel();
        }
    }

    private Optional<Candidate> bestMove(Bin from) {
        double worthwhile = from.level(from.indivisibleBytes() - layout.largeBytes());
        if (water >= worthwhile) {
            return Optional.empty();
        }
        List<Candidate> candidates = Arrays.stream(layout.slots(from, layout::isLarge))
                .boxed()
                .flatMap(slot -> layout.bins().stream()
                        .filter(to -> layout.canMove(slot, to))
                        .map(to -> new Candidate(slot, layout.bytes(slot), to, Math.max(water, levelAfter(slot, to))))
                        .min(BEST_FIRST)
                        .stream())
                .filter(candidate -> candidate.level() < worthwhile)
                .sorted(BEST_FIRST)
                .toList();
        return candidates.stream().filter(this::leavesEnough).findFirst();
    }

    /**
     * Returns whether the slot's owner can still reach the common level without it. A very full shard may not receive
     * slots, so only a second rebalance could fill it up again.
     */
    private boolean leavesEnough(Candidate candidate) {
        Bin from = layout.owner(candidate.slot());
        layout.move(candidate.slot(), candidate.to());
        double level = layout.waterLevel();
        boolean enough = from.level(layout.target(from, level) + layout.largeBytes()) >= level;
        layout.move(candidate.slot(), from);
        return enough;
    }

    private double levelAfter(int slot, Bin to) {
        Bin from = layout.owner(slot);
        long bytes = layout.bytes(slot);
        return Math.max(from.level(from.indivisibleBytes() - bytes), to.level(to.indivisibleBytes() + bytes));
    }
}
