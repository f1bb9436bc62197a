package io.slotkeeper.core.migrate;

import static io.slotkeeper.core.migrate.FakePort.outcomeOf;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The slot owners, slot states and keys of one fake node. */
final class FakeSlots {
    long configEpoch;
    final SlotOwners owners = new SlotOwners();
    final Map<Integer, NodeId> importing = new TreeMap<>();
    final Map<Integer, NodeId> migrating = new TreeMap<>();
    final Map<Integer, Long> keys = new TreeMap<>();
    /** Keys of slots that the node does not own and therefore does not serve. */
    final Map<Integer, Long> copies = new TreeMap<>();
    /** The number of writes to each slot that this node's keys reflect. */
    final Map<Integer, Long> writes = new TreeMap<>();
    /** The slots whose copy phase is complete. The node has paused writes for them. */
    SlotSet finished = SlotSet.empty();

    boolean ownsAll(SlotSet slots, NodeId owner) {
        return slots.stream().allMatch(slot -> owner.equals(owners.get(slot)));
    }

    long held(int slot) {
        return keys.getOrDefault(slot, 0L) + copies.getOrDefault(slot, 0L);
    }

    void giveAway(SlotSet slots, NodeId owner) {
        slots.stream().forEach(slot -> {
            owners.put(slot, owner);
            if (keys.containsKey(slot)) {
                copies.put(slot, keys.remove(slot));
            }
        });
        finished = finished.minus(slots);
    }

    CommandOutcome purge(NodeId id, SlotCommand.PurgeSlots command) {
        if (command.slots().stream().anyMatch(slot -> id.equals(owners.get(slot)))) {
            return outcomeOf(false, "the node owns them", Map.of());
        }
        command.slots().stream().forEach(slot -> {
            copies.remove(slot);
            importing.remove(slot);
        });
        return outcomeOf(true, "", new MoveStats(0, 0, 0, 0).toMap());
    }

    /** Restores one slot per command. Models an agent without state, which has restarted since the previous command. */
    CommandOutcome restore(FakeSlots owner, SlotCommand.RestoreKeys command) {
        boolean deleted = command.copyEnd().equals(Optional.of(FakeSlotNodes.COPIED))
                && command.slots().stream().anyMatch(owner.keys::containsKey);
        int[] missing = command.slots().stream()
                .filter(slot -> !deleted && copies.containsKey(slot) && !owner.keys.containsKey(slot))
                .toArray();
        if (missing.length > 0) {
            owner.keys.put(missing[0], copies.get(missing[0]));
        }
        return outcomeOf(true, "", new MoveStats(0, 0, missing.length, 0).toMap());
    }
}
