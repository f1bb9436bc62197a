package io.slotkeeper.core.context;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.MoveWindow;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.record.ClusterState;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What nodes may or must believe about slots on their way, according to the log. Pure. */
public final class OpenSlots {
    private OpenSlots() {}

    /** The slots that a live operation moves, or has moved without all nodes knowing yet: no business of anybody else. */
    public static SlotSet underMigration(ClusterState state) {
        return state.operations()
                .windows()
                .map(window -> window.move().slots())
                .reduce(SlotSet.empty(), SlotSet::union);
    }

    /** Of these the slots whose owner is not settled before a shard's own nodes have been asked, or told. */
    public static SlotSet underMigrationOf(ClusterState state, String shard) {
        return state.operations()
                .windows()
                .filter(window -> window.state() == MoveWindow.State.ATOMIC
                        || window.move().from().equals(shard)
                        || window.move().to().equals(shard))
                .map(window -> window.move().slots())
                .reduce(SlotSet.empty(), SlotSet::union);
    }

    /**
     * The marks that a new primary of a shard must have from its first moment on.
     *
     * <p>The source redirects clients to the keys that have left it only while it holds the mark; the target serves them only
     * while it holds its own. Slots that were handed over must not be claimed by the old owner's successor: with its
     * higher config epoch it would take them from the new owner, and that deletes the keys.
     *
     * @param candidate the new primary
     */
    public static List<SlotMark> marksOf(ClusterState state, String shard, NodeId candidate) {
        List<SlotMark> marks = new ArrayList<>();
        state.operations().windows().forEach(window -> mark(state.map(), shard, candidate, window)
                .ifPresent(marks::add));
        return marks;
    }

    /** The marks by which a target imports each window that has any of these slots. */
    public static Stream<SlotMark> importsOf(ClusterState state, SlotSet slots) {
        return state.operations()
                .windows()
                .map(MoveWindow::move)
                .filter(move -> move.slots().intersects(slots))
                .flatMap(move -> primaryOf(state.map(), move.from()).stream()
                        .map(source -> new SlotMark(SlotMark.Kind.IMPORTING, move.slots(), source.id())));
    }

    private static Optional<SlotMark> mark(SlotMap map, String shard, NodeId candidate, MoveWindow window) {
        SlotMove move = window.move();
        boolean source = move.from().equals(shard);
        if (!source && !move.to().equals(shard)) {
            return Optional.empty();
        }
        String other = source ? move.to() : move.from();
        if (window.state() == MoveWindow.State.ATOMIC) {
            // Nobody is promoted before the nodes have said who owns the slots.
            return Optional.empty();
        }
        if (source && window.isOpen() && window.state().isCopy()) {
            // It has all keys, and sends nobody away.
            return Optional.empty();
        }
        SlotMark.Kind kind =
                switch (window.state()) {
                    case OPEN, TAKING_BACK -> source ? SlotMark.Kind.MIGRATING : SlotMark.Kind.IMPORTING;
                    case COPYING, DISCARDING, ATOMIC -> SlotMark.Kind.IMPORTING;
                    case HANDED_OVER, SWITCHED -> SlotMark.Kind.NODE;
                };
        Optional<NodeId> peer = !window.isOpen() && !source
                ? Optional.of(candidate)
                : primaryOf(map, other).map(Node::id);
        return peer.map(node -> new SlotMark(kind, move.slots(), node));
    }

    static Optional<Node> primaryOf(SlotMap map, String shard) {
        return map.shard(shard).map(Shard::primary);
    }
}
