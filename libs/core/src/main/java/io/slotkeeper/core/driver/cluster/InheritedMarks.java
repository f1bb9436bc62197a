package io.slotkeeper.core.driver.cluster;

import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.context.OpenSlots;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.OpenSlotGroup.Direction;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Computes the IMPORTING and MIGRATING states that a shard's next primary inherits from manual slot migrations.
 *
 * <p>These states are the only record that the target holds keys, and a promotion can erase them on both sides. A Redis
 * replica has no such state, and the other side drops its state when it forgets the old primary. Valkey even deletes
 * the keys of slots that it is not importing. The new primary therefore receives every state that either side has
 * reported.
 */
final class InheritedMarks {
    private InheritedMarks() {}

    /**
     * Returns the states to inherit. Slots that an operation is migrating from or to the shard are left out, because
     * the Raft log determines their state.
     */
    static List<SlotMark> of(LoopContext context, Shard shard) {
        End own = new End(context, shard);
        SlotSet ofOperations = OpenSlots.underMigrationOf(context.state(), shard.id());
        List<SlotMark> inherited = new ArrayList<>();
        for (Shard other : context.state().map().shards()) {
            if (other.state() == ShardState.ACTIVE && !other.id().equals(shard.id())) {
                End theirs = new End(context, other);
                NodeId peer = other.primary().id();
                inherited.add(new SlotMark(
                        SlotMark.Kind.IMPORTING, onTheirWay(theirs, own).minus(ofOperations), peer));
                inherited.add(new SlotMark(
                        SlotMark.Kind.MIGRATING, onTheirWay(own, theirs).minus(ofOperations), peer));
            }
        }
        inherited.removeIf(mark -> mark.slots().isEmpty());
        return inherited;
    }

    private static SlotSet onTheirWay(End source, End target) {
        return source.marked(Direction.MIGRATING, target)
                .union(target.imported(source))
                .union(target.openedByHand)
                .intersect(source.shard.slots());
    }

    /** One side of a migration: a shard and the last reported state of its primary. */
    private record End(Shard shard, Optional<NodeView> view, SlotSet outdatedCopies, SlotSet openedByHand) {
        End(LoopContext context, Shard shard) {
            this(
                    shard,
                    context.sight(shard.primary()).view(),
                    context.outdatedCopiesAt(shard.id()),
                    context.openedByHandTo(shard.id()));
        }

        /**
         * Returns the slots that this side is importing from the source. Ignores a primary with unverified data,
         * because a server that starts from an old RDB sets other shards' slots to IMPORTING by itself.
         */
        SlotSet imported(End source) {
            return view.filter(NodeView::isUnproven).isPresent()
                    ? SlotSet.empty()
                    : marked(Direction.IMPORTING, source).minus(outdatedCopies);
        }

        /**
         * Returns the slots that are in the given state towards any node of the other shard. The state may still name a
         * former primary of that shard.
         */
        SlotSet marked(Direction direction, End other) {
            SlotSet slots = SlotSet.empty();
            for (OpenSlotGroup mark :
                    view.map(told -> told.looseEnds().openSlots()).orElse(List.of())) {
                if (mark.direction() == direction
                        && other.shard.node(mark.peer()).isPresent()) {
                    slots = slots.union(mark.slots());
                }
            }
            return slots;
        }
    }
}
