package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds slots that are being migrated manually, outside Slotkeeper, from the MIGRATING states on their source. */
final class ManualMigrations {
    private ManualMigrations() {}

    /** Returns the slots of a migration that its source is migrating to a third shard. */
    static SlotSet toThirdShard(MigrationPort port, SlotMove move) {
        return migratingSlots(port, move, shard -> !shard.equals(move.to()) && !shard.equals(move.from()));
    }

    /** Returns the slots of a migration that its source is migrating to the target key by key. */
    static SlotSet toTarget(MigrationPort port, SlotMove move) {
        return migratingSlots(port, move, move.to()::equals);
    }

    /** Like {@link #toTarget}, but includes slots whose nodes have lost their slot states since. */
    static SlotSet begun(MigrationPort port, SlotMove move) {
        SlotSet open = toTarget(port, move);
        if (!port.wasStartedManually(move)) {
            return open;
        }
        return open.union(SlotSet.ofSlots(move.slots().stream()
                .filter(slot -> port.wasStartedManually(
                        new SlotMove(SlotSet.of(SlotRange.of(slot)), move.from(), move.to())))));
    }

    /**
     * Returns whether no key-by-key migration can have begun: in their last heartbeats, neither primary had any of the
     * slots in the IMPORTING or MIGRATING state, and the owner had not changed.
     */
    static boolean areRuledOut(MigrationPort port, SlotMove move) {
        Node source = port.shard(move.from()).primary();
        Node target = port.shard(move.to()).primary();
        // This coordinator has no heartbeat from a source that died while the coordinator was down.
        boolean ownerUnchanged = port.ownedSlots(source).isEmpty()
                ? port.servesAsPrimary(target) && !port.ownedSlots(target).intersects(move.slots())
                : port.ownedSlots(source).containsAll(move.slots());
        return ownerUnchanged
                && !port.wasStartedManually(move)
                && Stream.of(source, target)
                        .noneMatch(
                                node -> OpenSlotGroup.all(port.openSlots(node)).intersects(move.slots()));
    }

    /**
     * Returns whether slot states that a previous leader has set would be known by now. One live agent is enough: an
     * agent reads the states before it replies to such a command, and the source's state is set only after the
     * target's.
     */
    static boolean wouldBeVisible(MigrationPort port, SlotMove move) {
        Node source = port.shard(move.from()).primary();
        return port.servesAsPrimary(port.shard(move.to()).primary()) || port.isUp(source) || port.isDown(source);
    }

    private static SlotSet migratingSlots(MigrationPort port, SlotMove move, Predicate<String> isPeerShard) {
        SlotMap map = port.state().map();
        return OpenSlotGroup.all(port.openSlots(port.shard(move.from()).primary()).stream()
                        .filter(group -> group.direction() == OpenSlotGroup.Direction.MIGRATING)
                        .filter(group -> map.shardOf(group.peer())
                                .filter(shard -> isPeerShard.test(shard.id()))
                                .isPresent())
                        .toList())
                .intersect(move.slots());
    }

    /** Returns, as a clause, why slots that are being migrated to a third shard have to wait. */
    static String reason(SlotMove move, SlotSet slots) {
        return "slots " + slots.abbreviated() + " of shard " + move.from()
                + " are being migrated manually to another shard";
    }
}
