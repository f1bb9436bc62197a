package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;

/**
 * The parts of a node's cluster view that should be only temporary.
 *
 * @param openSlots the slots that the node has in the IMPORTING or MIGRATING state
 * @param disconnectedPeers the ids of nodes that the node knows but is not connected to; only the lowest {@link #MAX_PEERS}
 *     ids
 */
public record TopologyAnomalies(List<OpenSlotGroup> openSlots, List<NodeId> disconnectedPeers) {
    /** Limits the size of the heartbeats of a node that is disconnected from all other nodes. */
    public static final int MAX_PEERS = 16;

    public static final TopologyAnomalies NONE = new TopologyAnomalies(List.of(), List.of());

    public TopologyAnomalies {
        openSlots = List.copyOf(openSlots);
        disconnectedPeers = disconnectedPeers.isEmpty()
                ? List.of()
                : disconnectedPeers.stream().sorted().limit(MAX_PEERS).toList();
    }

    /** Returns all slots in the IMPORTING or MIGRATING state. */
    public SlotSet open() {
        return openSlots.isEmpty() ? SlotSet.empty() : OpenSlotGroup.all(openSlots);
    }
}
