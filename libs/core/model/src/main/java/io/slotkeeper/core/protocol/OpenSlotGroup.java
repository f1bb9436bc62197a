package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Collection;
import java.util.Objects;

/**
 * Slots that one node has in the IMPORTING or MIGRATING state, with the same direction and peer. A migration opens a
 * thousand slots at a time and every node report lists them, so they are grouped.
 *
 * @param direction whether the node is the source or the target
 * @param peer the other node of the migration
 * @param slots at least one slot
 */
public record OpenSlotGroup(Direction direction, NodeId peer, SlotSet slots) {
    /** The node's side of the migration. The names are part of the agent protocol. */
    public enum Direction {
        /** The node is the source. It replies with ASK for keys that it no longer has. */
        MIGRATING,
        /** The node is the target. It accepts commands for the slot from clients that send ASKING. */
        IMPORTING
    }

    public OpenSlotGroup {
        Objects.requireNonNull(direction);
        Objects.requireNonNull(peer);
        Objects.requireNonNull(slots);
    }

    /** Returns the slots of all groups. */
    public static SlotSet all(Collection<OpenSlotGroup> open) {
        return open.stream().map(OpenSlotGroup::slots).reduce(SlotSet.empty(), SlotSet::union);
    }
}
