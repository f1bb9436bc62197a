package io.slotkeeper.core.map;

import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The shards of a {@link SlotMap}, indexed by ID, node and slot. Immutable. A change of a shard's state or primary reuses
 * the indexes, so that its cost hardly depends on the size of the cluster.
 *
 * @param sorted the shards, sorted by ID
 * @param positions the position of each shard in that list, by shard ID
 * @param nodePositions the position of each node's shard
 * @param owners the owners of the slots
 * @param lostNodes the number of nodes in lost shards
 */
record ShardTable(
        List<Shard> sorted,
        Map<String, Integer> positions,
        Map<NodeId, Integer> nodePositions,
        SlotOwners owners,
        int lostNodes) {

    static final ShardTable EMPTY = new ShardTable(List.of(), Map.of(), Map.of(), new SlotOwners(List.of()), 0);

    /** The ID of the shard that owns each slot. */
    static final class SlotOwners {
        private final String[] bySlot = new String[KeySlot.SLOTS];
        private final SlotSet owned;

        private SlotOwners(Collection<Shard> shards) {
            List<SlotRange> all = new ArrayList<>();
            for (Shard shard : shards) {
                if (!shard.isStandalone()) {
                    List<SlotRange> ranges = shard.slots().ranges();
                    ranges.forEach(range -> assign(range, shard.id()));
                    all.addAll(ranges);
                }
            }
            owned = SlotSet.of(all);
        }

        private void assign(SlotRange range, String shard) {
            for (int slot = range.first(); slot <= range.last(); slot++) {
                if (bySlot[slot] != null) {
                    throw new IllegalArgumentException(
                            "slot " + slot + " has two owners: " + bySlot[slot] + " and " + shard);
                }
                bySlot[slot] = shard;
            }
        }

        /** Returns the owner's ID, or null if the slot has no owner. */
        String of(int slot) {
            return bySlot[slot];
        }

        SlotSet owned() {
            return owned;
        }
    }

    /**
     * Returns the table after shards were removed, and others added or replaced.
     *
     * @throws IllegalArgumentException if a slot would have two owners
     */
    ShardTable with(Collection<Shard> changed, List<String> removed) {
        if (removed.isEmpty() && changed.stream().allMatch(this::keepsIndexes)) {
            List<Shard> next = new ArrayList<>(sorted);
            changed.forEach(shard -> next.set(positions.get(shard.id()), shard));
            return new ShardTable(List.copyOf(next), positions, nodePositions, owners, lostNodes);
        }
        NavigableMap<String, Shard> next = new TreeMap<>(ShardIdOrder.INSTANCE);
        sorted.forEach(shard -> next.put(shard.id(), shard));
        removed.forEach(next::remove);
        changed.forEach(shard -> next.put(shard.id(), shard));
        boolean sameSlots = removed.isEmpty() && changed.stream().allMatch(this::keepsSlots);
        return index(List.copyOf(next.values()), sameSlots ? owners : new SlotOwners(next.values()));
    }

    private boolean keepsSlots(Shard shard) {
        Integer position = positions.get(shard.id());
        return position != null && sorted.get(position).slots().equals(shard.slots());
    }

    private boolean keepsIndexes(Shard shard) {
        if (!keepsSlots(shard)) {
            return false;
        }
        Shard before = sorted.get(positions.get(shard.id()));
        return lostNodesOf(before) == lostNodesOf(shard) && nodeIds(before).equals(nodeIds(shard));
    }

    private static List<NodeId> nodeIds(Shard shard) {
        return shard.nodes().map(Node::id).sorted().toList();
    }

    private static int lostNodesOf(Shard shard) {
        return shard.state() == ShardState.LOST ? 1 + shard.replicas().size() : 0;
    }

    private static ShardTable index(List<Shard> sorted, SlotOwners owners) {
        Map<String, Integer> positions = new HashMap<>();
        Map<NodeId, Integer> nodePositions = new HashMap<>();
        int lostNodes = 0;
        for (Shard shard : sorted) {
            Integer position = positions.size();
            positions.put(shard.id(), position);
            nodePositions.put(shard.primary().id(), position);
            shard.replicas().forEach(replica -> nodePositions.put(replica.id(), position));
            lostNodes += lostNodesOf(shard);
        }
        return new ShardTable(sorted, positions, nodePositions, owners, lostNodes);
    }
}
