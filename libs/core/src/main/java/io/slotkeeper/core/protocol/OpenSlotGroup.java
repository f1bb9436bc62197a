package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Collection;
import java.util.Objects;

/**
 * Marks of {@code CLUSTER SETSLOT} on one node: slots on their way. A move opens a thousand at a time, and every report names them,
 * so those with the same way stand together.
 *
 * @param direction whether the node gives or takes them
 * @param peer the node at the other end
 * @param slots at least one
 */
public record OpenSlotGroup(Direction direction, NodeId peer, SlotSet slots) {
    /** Which end of the way the node is. The names are part of the agent protocol. */
    public enum Direction {
        /** The node answers ASK for keys that it has no more. */
        MIGRATING,
        /** The node takes keys of a slot that another owns, from clients that say ASKING. */
        IMPORTING
    }

    public OpenSlotGroup {
        Objects.requireNonNull(direction);
        Objects.requireNonNull(peer);
        Objects.requireNonNull(slots);
    }

    /** The slots of all of them. */
    public static SlotSet all(Collection<OpenSlotGroup> open) {
        return open.stream().map(OpenSlotGroup::slots).reduce(SlotSet.empty(), SlotSet::union);
    }
}
