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
 * The marks of moves that somebody has begun by hand, for a shard's next primary. They are all that tells of keys at the target, and a
 * promotion can end both: a replica of Redis has none, and the other end drops its own when it forgets the former primary. Valkey even deletes
 * keys of slots that it does not import. So what either end was heard to have marked is passed on.
 */
final class InheritedMarks {
    private InheritedMarks() {}

    /** Without the slots that an operation moves from or to the shard: the log says what holds for those. */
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

    /** A shard, and what its primary has said last. */
    private record End(Shard shard, Optional<NodeView> view, SlotSet outdatedCopies, SlotSet openedByHand) {
        End(LoopContext context, Shard shard) {
            this(
                    shard,
                    context.sight(shard.primary()).view(),
                    context.outdatedCopiesAt(shard.id()),
                    context.openedByHandTo(shard.id()));
        }

        /** A server that starts from an old dump marks the slots of others as imported by itself. */
        SlotSet imported(End source) {
            return view.filter(NodeView::isUnproven).isPresent()
                    ? SlotSet.empty()
                    : marked(Direction.IMPORTING, source).minus(outdatedCopies);
        }

        /** A mark may still name a former primary of the other shard. */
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
