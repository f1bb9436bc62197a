package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.slot.SlotSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Slots that somebody has begun to move by hand, by the marks of their source. */
final class ManualMoves {
    private ManualMoves() {}

    /** Those that go from the source of a move to another shard than its target. */
    static SlotSet elsewhere(MigrationPort port, SlotMove move) {
        return open(port, move, shard -> !shard.equals(move.to()) && !shard.equals(move.from()));
    }

    /** Those that the source gives to the target key by key. */
    static SlotSet towardsTarget(MigrationPort port, SlotMove move) {
        return open(port, move, move.to()::equals);
    }

    /** Neither primary had a mark on any slot of a move when it was last heard, and the slots had not changed their owner. */
    static boolean areRuledOut(MigrationPort port, SlotMove move) {
        Node source = primary(port, move.from());
        Node target = primary(port, move.to());
        // A source that has died while this coordinator was away has never been heard.
        boolean stayed = port.owned(source).isEmpty()
                ? port.servesAsPrimary(target) && !port.owned(target).intersects(move.slots())
                : port.owned(source).containsAll(move.slots());
        return stayed
                && !port.wasBegunByHand(move)
                && Stream.of(source, target).noneMatch(node -> OpenSlotGroup.all(port.openSlots(node))
                        .intersects(move.slots()));
    }

    /**
     * Whether marks that another leader has ordered would be known by now. One living agent is enough: it reads them before it answers
     * such an order, and the source is marked only after the target.
     */
    static boolean wouldShow(MigrationPort port, SlotMove move) {
        Node source = primary(port, move.from());
        return port.servesAsPrimary(primary(port, move.to())) || port.isUp(source) || port.isGone(source);
    }

    private static Node primary(MigrationPort port, String shard) {
        return port.state().map().shard(shard).orElseThrow().primary();
    }

    private static SlotSet open(MigrationPort port, SlotMove move, Predicate<String> peersShard) {
        SlotMap map = port.state().map();
        return OpenSlotGroup.all(port.openSlots(primary(port, move.from())).stream()
                        .filter(group -> group.direction() == OpenSlotGroup.Direction.MIGRATING)
                        .filter(group -> map.shardOf(group.peer())
                                .filter(shard -> peersShard.test(shard.id()))
                                .isPresent())
                        .toList())
                .intersect(move.slots());
    }

    /** Why slots that go elsewhere do not move. */
    static String reason(SlotMove move, SlotSet elsewhere) {
        return "somebody moves slots " + elsewhere + " of shard " + move.from() + " to another shard by hand";
    }
}
