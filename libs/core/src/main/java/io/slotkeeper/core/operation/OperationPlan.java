package io.slotkeeper.core.operation;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.plan.Spread;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * What an operation is to do, as it was asked for.
 *
 * @param kind what it is for
 * @param shard the shard that it is about; empty when it is about all
 * @param text one sentence
 * @param moves what has to move, at most one move for every pair of shards
 * @param added the shard that is formed first, still without slots
 * @param nodes those that become replicas of the shard, or that leave theirs, see {@link OperationKind#isOfNodes}
 * @param spread how the slots were spread; a plan that things have overtaken is made anew by it
 */
public record OperationPlan(
        OperationKind kind,
        String shard,
        String text,
        List<SlotMove> moves,
        Optional<Shard> added,
        List<Node> nodes,
        Spread spread) {
    public OperationPlan {
        Objects.requireNonNull(kind);
        Objects.requireNonNull(shard);
        Objects.requireNonNull(text);
        Objects.requireNonNull(added);
        moves = List.copyOf(moves);
        nodes = List.copyOf(nodes);
        Objects.requireNonNull(spread);
    }

    /** One whose slots go to shards that are named. */
    public OperationPlan(OperationKind kind, String shard, String text, List<SlotMove> moves) {
        this(kind, shard, text, moves, Optional.empty(), List.of(), Spread.EVEN);
    }

    /** One that spreads slots over shards that are there. */
    public static OperationPlan spreading(
            OperationKind kind, String shard, String text, List<SlotMove> moves, Spread spread) {
        return new OperationPlan(kind, shard, text, moves, Optional.empty(), List.of(), spread);
    }

    /** One that moves no slots, but changes which nodes are in which shard. */
    public static OperationPlan ofNodes(OperationKind kind, String shard, String text, List<Node> nodes) {
        return new OperationPlan(kind, shard, text, List.of(), Optional.empty(), nodes, Spread.EVEN);
    }

    /** One that forms a shard first. */
    public static OperationPlan adding(Shard added, String text, List<SlotMove> moves, Spread spread) {
        return new OperationPlan(
                OperationKind.ADD_SHARD, added.id(), text, moves, Optional.of(added), List.of(), spread);
    }

    /** Whether nothing would change. */
    public boolean isEmpty() {
        return moves.isEmpty() && added.isEmpty() && nodes.isEmpty() && kind != OperationKind.REMOVE_SHARD;
    }

    /** All slots that move. */
    public SlotSet slots() {
        return moves.stream().map(SlotMove::slots).reduce(SlotSet.empty(), SlotSet::union);
    }
}
