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

    /** Neither primary had a mark on any slot of a move when it was last heard, and the source owned them. */
    static boolean areRuledOut(MigrationPort port, SlotMove move) {
        SlotMap map = port.state().map();
        Node source = map.shard(move.from()).orElseThrow().primary();
        Node target = map.shard(move.to()).orElseThrow().primary();
        return port.owned(source).containsAll(move.slots())
                && !port.wasBegunByHand(move)
                && Stream.of(source, target).noneMatch(node -> OpenSlotGroup.all(port.openSlots(node))
                        .intersects(move.slots()));
    }

    private static SlotSet open(MigrationPort port, SlotMove move, Predicate<String> peersShard) {
        SlotMap map = port.state().map();
        return OpenSlotGroup.all(
                        port.openSlots(map.shard(move.from()).orElseThrow().primary()).stream()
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
