package io.slotkeeper.core.observation;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Derives from the Raft log which slots are being migrated, and which IMPORTING or MIGRATING state the nodes need for
 * them. All methods are pure functions.
 */
public final class OpenSlots {
    private OpenSlots() {}

    /**
     * Returns the slots that a running operation is migrating, or has migrated without all nodes knowing the new owner
     * yet. No other component may change these slots.
     */
    public static SlotSet underMigration(ClusterState state) {
        return state.operations().batches().map(batch -> batch.move().slots()).reduce(SlotSet.empty(), SlotSet::union);
    }

    /**
     * Returns the migrating slots that concern a shard: those from or to the shard.
     * Their owner is not settled until the nodes have been queried or updated.
     */
    public static SlotSet underMigrationOf(ClusterState state, String shard) {
        return state.operations()
                .batches()
                .filter(batch ->
                        batch.move().from().equals(shard) || batch.move().to().equals(shard))
                .map(batch -> batch.move().slots())
                .reduce(SlotSet.empty(), SlotSet::union);
    }

    /**
     * Returns the slot states that a new primary of the shard must have from the moment of its promotion.
     *
     * <p>The source redirects clients to migrated keys only while the slot is MIGRATING. The target serves those keys
     * only while the slot is IMPORTING. The successor of a source must not claim slots that were already handed over:
     * its higher config epoch would take them from the new owner, which would then delete their keys.
     *
     * @param candidate the new primary
     */
    public static List<SlotStateChange> slotStatesOf(ClusterState state, String shard, NodeId candidate) {
        List<SlotStateChange> states = new ArrayList<>();
        state.operations()
                .batches()
                .forEach(
                        batch -> slotState(state.map(), shard, candidate, batch).ifPresent(states::add));
        return states;
    }

    /** Returns the target's IMPORTING state for each batch that contains any of the given slots. */
    public static Stream<SlotStateChange> importingStatesOf(ClusterState state, SlotSet slots) {
        return state.operations()
                .batches()
                .map(SlotBatch::move)
                .filter(move -> move.slots().intersects(slots))
                .flatMap(move -> primaryOf(state.map(), move.from()).stream()
                        .map(source -> new SlotStateChange(SlotStateChange.Kind.IMPORTING, move.slots(), source.id())));
    }

    private static Optional<SlotStateChange> slotState(SlotMap map, String shard, NodeId candidate, SlotBatch batch) {
        SlotMove move = batch.move();
        boolean source = move.from().equals(shard);
        if (!source && !move.to().equals(shard)) {
            return Optional.empty();
        }
        String other = source ? move.to() : move.from();
        if (source && batch.isOpen() && batch.state().isCopy()) {
            // During a bulk copy the source still has all keys, and redirects no clients.
            return Optional.empty();
        }
        SlotStateChange.Kind kind = switch (batch.state()) {
            case OPEN, TAKING_BACK -> source ? SlotStateChange.Kind.MIGRATING : SlotStateChange.Kind.IMPORTING;
            case COPYING, DISCARDING, ATOMIC -> SlotStateChange.Kind.IMPORTING;
            case HANDED_OVER, SWITCHED -> SlotStateChange.Kind.NODE;
        };
        Optional<NodeId> peer = !batch.isOpen() && !source
                ? Optional.of(candidate)
                : primaryOf(map, other).map(Node::id);
        return peer.map(node -> new SlotStateChange(kind, move.slots(), node));
    }

    static Optional<Node> primaryOf(SlotMap map, String shard) {
        return map.shard(shard).map(Shard::primary);
    }
}
