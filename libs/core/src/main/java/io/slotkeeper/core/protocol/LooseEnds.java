package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;

/**
 * The parts of a node's cluster view that should be only temporary.
 *
 * @param openSlots the slots that the node has in the IMPORTING or MIGRATING state
 * @param lostPeers the ids of nodes that the node knows but is not connected to; only the lowest {@link #MOST_PEERS}
 *     ids
 */
public record LooseEnds(List<OpenSlotGroup> openSlots, List<NodeId> lostPeers) {
    /** Limits the size of the heartbeats of a node that is disconnected from all other nodes. */
    public static final int MOST_PEERS = 16;

    public static final LooseEnds NONE = new LooseEnds(List.of(), List.of());

    public LooseEnds {
        openSlots = List.copyOf(openSlots);
        lostPeers = lostPeers.isEmpty()
                ? List.of()
                : lostPeers.stream().sorted().limit(MOST_PEERS).toList();
    }

    /** Returns all slots in the IMPORTING or MIGRATING state. */
    public SlotSet open() {
        return OpenSlotGroup.all(openSlots);
    }
}
