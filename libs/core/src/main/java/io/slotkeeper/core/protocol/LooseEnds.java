package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;

/**
 * What in a node's view of the cluster should not last.
 *
 * @param openSlots its marks of slots on their way
 * @param lostPeers nodes that it knows but has no connection to, by id; at most {@link #MOST_PEERS}, the lowest
 */
public record LooseEnds(List<OpenSlotGroup> openSlots, List<NodeId> lostPeers) {
    /** A node that lost all others must not make its reports long. */
    public static final int MOST_PEERS = 16;

    public static final LooseEnds NONE = new LooseEnds(List.of(), List.of());

    public LooseEnds {
        openSlots = List.copyOf(openSlots);
        lostPeers = lostPeers.isEmpty()
                ? List.of()
                : lostPeers.stream().sorted().limit(MOST_PEERS).toList();
    }

    /** All slots that are marked, whatever their way. */
    public SlotSet open() {
        return OpenSlotGroup.all(openSlots);
    }
}
