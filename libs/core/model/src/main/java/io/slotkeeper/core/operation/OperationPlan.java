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
 * The requested work of an operation.
 *
 * @param kind the type of the operation
 * @param shard the affected shard; empty if the operation affects all shards
 * @param text a one-sentence description
 * @param moves the slot migrations, at most one for each pair of shards
 * @param added the shard to form first, still without slots
 * @param nodes the nodes that join the shard as replicas, or that leave their shards; see
 *     {@link OperationKind#isNodeOperation}
 * @param spread the distribution rule, which is used again if the operation has to be replanned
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

    /** Creates a plan whose target shards are given explicitly. */
    public OperationPlan(OperationKind kind, String shard, String text, List<SlotMove> moves) {
        this(kind, shard, text, moves, Optional.empty(), List.of(), Spread.EVEN);
    }

    /** Creates a plan that distributes slots over existing shards. */
    public static OperationPlan spreading(
            OperationKind kind, String shard, String text, List<SlotMove> moves, Spread spread) {
        return new OperationPlan(kind, shard, text, moves, Optional.empty(), List.of(), spread);
    }

    /** Creates a plan that adds or removes nodes, and migrates no slots. */
    public static OperationPlan ofNodes(OperationKind kind, String shard, String text, List<Node> nodes) {
        return new OperationPlan(kind, shard, text, List.of(), Optional.empty(), nodes, Spread.EVEN);
    }

    /** Creates a plan that forms a new shard first. */
    public static OperationPlan adding(Shard added, String text, List<SlotMove> moves, Spread spread) {
        return new OperationPlan(
                OperationKind.ADD_SHARD, added.id(), text, moves, Optional.of(added), List.of(), spread);
    }

    /** Returns whether the plan changes nothing. */
    public boolean isEmpty() {
        return moves.isEmpty() && added.isEmpty() && nodes.isEmpty() && kind != OperationKind.REMOVE_SHARD;
    }

    /** Returns all slots that the plan migrates. */
    public SlotSet slots() {
        return moves.stream().map(SlotMove::slots).reduce(SlotSet.empty(), SlotSet::union);
    }
}
