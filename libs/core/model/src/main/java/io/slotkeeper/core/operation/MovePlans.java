package io.slotkeeper.core.operation;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.plan.MovePlan;
import io.slotkeeper.core.plan.PlanRefusal;
import io.slotkeeper.core.plan.PlanRefusedException;
import io.slotkeeper.core.plan.SlotPlanner;
import io.slotkeeper.core.plan.Spread;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Plans the operations that migrate slots. All methods are pure, and throw
 * {@link io.slotkeeper.core.plan.PlanRefusedException} if no plan is possible.
 */
public final class MovePlans {
    private MovePlans() {}

    /**
     * Plans an operation again after slots or shards have changed.
     *
     * @throws io.slotkeeper.core.plan.PlanRefusedException if the operation is no longer possible
     */
    public static OperationPlan replan(SlotMap map, OperationPlan plan) {
        return switch (plan.kind()) {
            case MOVE -> plan.moves().isEmpty() ? plan : move(map, plan.slots(), plan.shard());
            case REBALANCE, DRAIN_SHARD, REMOVE_SHARD -> spread(map, plan.kind(), plan.shard(), plan.spread());
            case ADD_SHARD -> add(map, plan.added().orElseThrow(), plan.spread());
            case REVERT, REBALANCE_BY_MEMORY -> stillPossible(map, plan);
            case ADD_REPLICA, REMOVE_REPLICA, FORGET_NODE -> plan;
        };
    }

    /** Plans the migration of the given slots to a shard. */
    public static OperationPlan move(SlotMap map, SlotSet slots, String shard) {
        MovePlan plan = SlotPlanner.move(map, slots, Optional.empty(), shard);
        String text = "move " + slots(plan) + " to shard " + shard + ".";
        return new OperationPlan(OperationKind.MOVE, shard, text, plan.moves());
    }

    /** Plans a rebalance of all slots, or the distribution of one shard's slots over the other shards. */
    public static OperationPlan spread(SlotMap map, OperationKind kind, String shard, Spread spread) {
        boolean all = kind == OperationKind.REBALANCE;
        MovePlan plan = all
                ? SlotPlanner.rebalance(map, spread.placement(), spread.weights())
                : SlotPlanner.drain(map, shard, spread.placement(), spread.weights());
        String text = all
                ? "rebalance by moving " + slots(plan) + "."
                : drainText(plan, shard, kind == OperationKind.REMOVE_SHARD);
        return OperationPlan.spreading(kind, shard, text, plan.moves(), spread);
    }

    private static String drainText(MovePlan plan, String shard, boolean remove) {
        if (plan.slots() == 0) {
            return (remove ? "remove" : "drain") + " shard " + shard + ", which has no slots.";
        }
        return "move the " + slots(plan) + " of shard " + shard + " to the other shards"
                + (remove ? " and remove it." : ".");
    }

    /** Keeps the migrations that are still possible. Slots that have since moved to a third shard stay there. */
    private static OperationPlan stillPossible(SlotMap map, OperationPlan plan) {
        List<SlotMove> remaining = new ArrayList<>();
        for (SlotMove move : plan.moves()) {
            SlotSet slots = stillPossible(map, move);
            if (!slots.isEmpty()) {
                remaining.add(new SlotMove(slots, move.from(), move.to()));
            }
        }
        return new OperationPlan(plan.kind(), plan.shard(), plan.text(), remaining);
    }

    /** Returns the slots that the source still owns; none if the target is gone or lost. */
    static SlotSet stillPossible(SlotMap map, SlotMove move) {
        boolean targetAvailable =
                map.shard(move.to()).filter(to -> to.state() != ShardState.LOST).isPresent();
        return map.shard(move.from())
                .filter(_ -> targetAvailable)
                .map(from -> from.slots().intersect(move.slots()))
                .orElse(SlotSet.empty());
    }

    private static String slots(MovePlan plan) {
        return plan.slots() + (plan.slots() == 1 ? " slot" : " slots");
    }

    /** Plans the formation of a new shard, and the migration of its share of the slots. */
    public static OperationPlan add(SlotMap map, Shard added, Spread spread) {
        if (map.shard(added.id()).filter(s -> s.state() == ShardState.LOST).isPresent()) {
            throw new PlanRefusedException(
                    PlanRefusal.SHARD_LOST,
                    "shard " + added.id() + " was lost before it received its share of the slots");
        }
        MovePlan moves = SlotPlanner.rebalance(withActive(map, added), spread.placement(), spread.weights());
        String text = "form shard " + added.id() + " from "
                + added.nodes().map(Node::agent).collect(Collectors.joining(", ")) + ", then move " + slots(moves)
                + ".";
        return OperationPlan.adding(added, text, moves.moves(), spread);
    }

    /** Returns the map as if the new shard were already active, as input for the planner. */
    private static SlotMap withActive(SlotMap map, Shard added) {
        List<Shard> shards = new ArrayList<>(map.shards());
        shards.removeIf(shard -> shard.id().equals(added.id()));
        shards.add(map.shard(added.id()).orElse(added).withState(ShardState.ACTIVE));
        return SlotMap.of(map.version(), shards, List.of());
    }
}
