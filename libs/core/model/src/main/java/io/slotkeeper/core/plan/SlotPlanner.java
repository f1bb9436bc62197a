package io.slotkeeper.core.plan;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Plans slot migrations from the slot map and a request. Every method is pure. A refusal is a
 * {@link PlanRefusedException} that names the input, the violated rule and the remedy.
 */
public final class SlotPlanner {
    private SlotPlanner() {}

    /**
     * Plans the redistribution of all slots.
     *
     * @param weights the weight of each shard; a shard that is not listed has weight 1
     */
    public static MovePlan rebalance(SlotMap map, Placement placement, Map<String, Double> weights) {
        ShardWeights all = rebalanceWeights(map, weights);
        Ownership current = Ownership.of(map);
        return MovePlan.between(current, placement.place(current, all));
    }

    /** Checks that all slots can be redistributed, and returns the weight of every shard. */
    static ShardWeights rebalanceWeights(SlotMap map, Map<String, Double> weights) {
        checkAllSlotsOwned(map);
        Ownership current = Ownership.of(map);
        SortedMap<String, Double> all =
                new TreeMap<>(weightsOf(current, weights).weights());
        for (Shard shard : map.shards()) {
            if (isLostAndReassigned(shard)) {
                all.put(shard.id(), 0.0);
            } else {
                checkMovable(shard);
            }
        }
        return new ShardWeights(all);
    }

    /**
     * Plans the migration of all slots of one shard to the other shards that can serve them. Those shards keep their
     * own slots.
     *
     * @param weights the weights of the other shards; a shard that is not listed has weight 1
     */
    public static MovePlan drain(SlotMap map, String shard, Placement placement, Map<String, Double> weights) {
        Shard leaving = find(map, shard);
        if (!isLostAndReassigned(leaving)) {
            checkMovable(leaving);
        }
        return reassign(map, shard, placement, weights);
    }

    /** Like {@link #drain}, but for a lost shard: its slots go to the surviving shards without their keys. */
    public static MovePlan reassign(SlotMap map, String shard, Placement placement, Map<String, Double> weights) {
        find(map, shard);
        Ownership current = Ownership.of(map);
        SortedMap<String, Double> others =
                new TreeMap<>(weightsOf(current, weights).weights());
        others.put(shard, 0.0);
        map.shards().stream().filter(s -> !canOwnMore(s)).forEach(s -> others.put(s.id(), 0.0));
        if (others.values().stream().allMatch(w -> w == 0)) {
            throw new PlanRefusedException(
                    PlanRefusal.LAST_SHARD,
                    "no other shard can take the slots of shard " + shard
                            + "; first add a shard, or give another shard a weight above 0");
        }
        return MovePlan.between(current, placement.drain(current, shard, new ShardWeights(others)));
    }

    /**
     * Plans the migration of the given slots to a shard. Slots that the shard already owns stay in place.
     *
     * @param from the shard that must own all of the slots; empty to accept any owner
     */
    public static MovePlan move(SlotMap map, SlotSet slots, Optional<String> from, String to) {
        checkMovable(find(map, to));
        Ownership current = Ownership.of(map);
        from.ifPresent(id -> checkOwned(slots, find(map, id).slots(), "shard " + id));
        checkOwned(slots, current.covered(), "any shard");
        SortedMap<String, SlotSet> desired = new TreeMap<>(current.shards());
        desired.replaceAll((shard, owned) -> owned.minus(slots));
        desired.merge(to, slots, SlotSet::union);
        MovePlan plan = MovePlan.between(current, Ownership.of(desired));
        plan.moves().forEach(move -> checkMovable(find(map, move.from())));
        return plan;
    }

    private static ShardWeights weightsOf(Ownership current, Map<String, Double> weights) {
        return ShardWeights.of(current.shards().keySet(), weights);
    }

    private static Shard find(SlotMap map, String id) {
        return map.shard(id)
                .orElseThrow(() -> new PlanRefusedException(PlanRefusal.UNKNOWN_SHARD, map.unknownShardMessage(id)));
    }

    /** Returns whether the shard is lost and its slots were already reassigned, so that nothing is left to move. */
    private static boolean isLostAndReassigned(Shard shard) {
        return shard.state() == ShardState.LOST && shard.slots().isEmpty();
    }

    private static void checkMovable(Shard shard) {
        if (shard.state() == ShardState.LOST) {
            throw new PlanRefusedException(
                    PlanRefusal.SHARD_LOST,
                    "shard " + shard.id() + " is lost, so keys cannot be moved from it or to it;"
                            + " bring one of its nodes back first");
        }
        if (shard.state() == ShardState.FORMING) {
            throw new PlanRefusedException(
                    PlanRefusal.SHARD_FORMING,
                    "shard " + shard.id() + " is still being formed; wait until it is active");
        }
    }

    private static boolean canOwnMore(Shard shard) {
        return shard.state() != ShardState.LOST && shard.state() != ShardState.FORMING;
    }

    private static void checkAllSlotsOwned(SlotMap map) {
        SlotSet missing = SlotSet.all().minus(Ownership.of(map).covered());
        if (!missing.isEmpty()) {
            throw new PlanRefusedException(
                    PlanRefusal.SLOTS_WITHOUT_OWNER,
                    missing.size() + " of " + KeySlot.SLOTS + " slots have no owner (" + missing
                            + "); assign them to a shard first");
        }
    }

    private static void checkOwned(SlotSet slots, SlotSet owned, String owner) {
        SlotSet others = slots.minus(owned);
        if (slots.isEmpty() || !others.isEmpty()) {
            throw new PlanRefusedException(
                    PlanRefusal.SLOT_NOT_OWNED,
                    slots.isEmpty()
                            ? "no slots were given; specify slots or ranges, such as 7 or 0-5460"
                            : "slots " + others + " are not owned by " + owner + "; specify only slots that are");
        }
    }
}
