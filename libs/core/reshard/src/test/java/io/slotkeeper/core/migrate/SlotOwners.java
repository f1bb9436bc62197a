package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import java.util.HashMap;
import java.util.Map;

/**
 * A fake node's view of the owner of each slot. Indexed by owner, because the migrator requests a node's slots at every
 * step.
 */
final class SlotOwners {
    private final Map<NodeId, SlotSet> byOwner = new HashMap<>();

    NodeId get(int slot) {
        return byOwner.entrySet().stream()
                .filter(owner -> owner.getValue().contains(slot))
                .findFirst()
                .orElseThrow()
                .getKey();
    }

    SlotSet of(NodeId owner) {
        return byOwner.getOrDefault(owner, SlotSet.empty());
    }

    void put(int slot, NodeId owner) {
        put(SlotSet.of(SlotRange.of(slot)), owner);
    }

    void put(SlotSet slots, NodeId owner) {
        byOwner.replaceAll((former, owned) -> owned.minus(slots));
        byOwner.merge(owner, slots, SlotSet::union);
    }

    void putAll(SlotOwners other) {
        other.byOwner.forEach((owner, slots) -> put(slots, owner));
    }
}
