package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Objects;

/**
 * The state to set for some slots on a node, with one {@code CLUSTER SETSLOT} for each slot.
 *
 * @param kind the state to set
 * @param slots the affected slots
 * @param node the other node of the migration, or the owner
 */
public record SlotStateChange(Kind kind, SlotSet slots, NodeId node) {
    /** The subcommands of {@code CLUSTER SETSLOT}. The names are part of the agent protocol. */
    public enum Kind {
        /** The node imports the slots from {@code node}, which owns them. */
        IMPORTING,
        /** The node owns the slots and migrates them to {@code node}. */
        MIGRATING,
        /**
         * The slots belong to {@code node}. A replica does not accept this command, so its agent waits until gossip has
         * delivered the change.
         */
        NODE,
        /** The slots are not migrating, and {@code node} owns them. */
        STABLE
    }

    public SlotStateChange {
        Objects.requireNonNull(kind);
        Objects.requireNonNull(slots);
        Objects.requireNonNull(node);
    }
}
