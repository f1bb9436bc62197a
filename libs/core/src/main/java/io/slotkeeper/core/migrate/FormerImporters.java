package io.slotkeeper.core.migrate;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.context.ClusterModel;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Optional;

/**
 * Former primaries of Valkey that a move has to wait for. One that still has slots marked as imported takes them by itself, with the highest
 * config epoch, as soon as it hears that their source has given them up. With that epoch it wins its whole shard back, and its successor
 * deletes the keys. It is harmless for as long as the source keeps those slots, and once it is a replica.
 *
 * <pre>
 * a replica of the map, in   is waited for if
 * the target                 it may be a former primary: it may have had no time to tell of its last marks
 * the source                 it was a primary that imported any slot, when it was last heard
 * another shard              it was one that imported slots of the move
 * </pre>
 */
final class FormerImporters {
    private FormerImporters() {}

    /** The first of them; empty when the slots may change their owner. */
    static Optional<Node> of(ClusterModel cluster, SlotMove move) {
        return cluster.state().map().shards().stream()
                .filter(shard -> shard.epoch() > 1)
                .flatMap(shard -> shard.replicas().stream().filter(replica -> mayTake(cluster, shard, replica, move)))
                .findFirst();
    }

    private static boolean mayTake(ClusterModel cluster, Shard shard, Node replica, SlotMove move) {
        NodeSight sight = cluster.sight(replica);
        boolean ofTarget = shard.id().equals(move.to());
        if (sight.view().isEmpty()) {
            return ofTarget
                    && !sight.isSupplanted()
                    && cluster.sight(shard.primary())
                            .view()
                            .filter(NodeView::mayBeValkey)
                            .isPresent();
        }
        NodeView last = sight.view().get();
        SlotSet atStake = shard.id().equals(move.from()) ? SlotSet.all() : move.slots();
        return last.role() == NodeRole.PRIMARY && last.mayBeValkey() && (ofTarget || imports(last, atStake));
    }

    private static boolean imports(NodeView node, SlotSet slots) {
        return node.looseEnds().openSlots().stream()
                .anyMatch(open -> open.direction() == OpenSlotGroup.Direction.IMPORTING
                        && open.slots().intersects(slots));
    }
}
