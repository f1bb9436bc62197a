package io.slotkeeper.core.repair;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tracks orphan slots: slots that were seen in the IMPORTING or MIGRATING state although no operation is migrating
 * them.
 *
 * <p>These states are the only sign of keys on the target, and a node loses them when it is replaced or forgets its
 * peer. So each slot is remembered with its target shards until it is closed or has changed its owner. This is soft
 * state of one leader.
 */
final class OrphanSlotTracker {
    private final ClusterModel context;
    private final Map<Integer, Orphan> bySlot = new TreeMap<>();

    /** The state of one orphan slot. */
    static final class Orphan {
        final int slot;
        Optional<String> owner;
        /** The shards, other than the owner, that were seen as the slot's target. */
        final Set<String> targets = new TreeSet<>();

        long dueNanos;
        /** The number of the slot's keys on other shards, at the last count that found any. */
        long keys;
        /** The shard that held those keys; empty unless exactly one shard did. */
        Optional<String> holder = Optional.empty();

        private Orphan(int slot, Optional<String> owner, long dueNanos) {
            this.slot = slot;
            this.owner = owner;
            this.dueNanos = dueNanos;
        }

        SlotSet slots() {
            return SlotSet.of(SlotRange.of(slot));
        }
    }

    OrphanSlotTracker(ClusterModel context) {
        this.context = context;
    }

    /** Reads the slot states of all primaries again, if there are orphans or one of the given shards has open slots. */
    void refresh(Collection<Shard> due) {
        if (bySlot.isEmpty()
                && due.stream().allMatch(shard -> openSlotsOf(shard).isEmpty())) {
            context.manualMigrations(Map.of());
            return;
        }
        bySlot.values().forEach(this::followOwner);
        SlotSet open = SlotSet.empty();
        for (Shard shard : context.state().map().shards()) {
            for (OpenSlotGroup mark : openSlotsOf(shard)) {
                SlotSet slots = mark.slots().minus(context.movingSlots());
                Optional<String> target = targetOf(shard, mark);
                slots.stream().forEach(slot -> track(slot, target));
                open = open.union(slots);
            }
        }
        SlotSet marked = open;
        bySlot.values().removeIf(orphan -> orphan.targets.isEmpty() && !marked.contains(orphan.slot));
        context.manualMigrations(byTarget());
    }

    /** Handles a change of the slot's owner. Only a third shard that is known to hold keys remains a target. */
    private void followOwner(Orphan orphan) {
        Optional<String> owner = ownerOf(orphan.slot);
        if (!owner.equals(orphan.owner)) {
            orphan.owner = owner;
            orphan.holder = orphan.holder.filter(holder -> !owner.equals(Optional.of(holder)));
            orphan.targets.retainAll(orphan.holder.stream().toList());
        }
    }

    private Map<String, SlotSet> byTarget() {
        Map<String, List<SlotRange>> ranges = new HashMap<>();
        for (Orphan orphan :
                bySlot.values().stream().filter(this::isClaimedByOwner).toList()) {
            orphan.targets.forEach(target ->
                    ranges.computeIfAbsent(target, first -> new ArrayList<>()).add(SlotRange.of(orphan.slot)));
        }
        return ranges.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> SlotSet.of(entry.getValue())));
    }

    /**
     * Returns whether the owner in the slot map still claims the slot. The map follows a manual migration a few seconds
     * after its end.
     */
    private boolean isClaimedByOwner(Orphan orphan) {
        return context.state()
                .map()
                .ownerOf(orphan.slot)
                .flatMap(owner -> context.observed(owner.primary()).reportedState())
                .filter(nodeState -> nodeState.slots().contains(orphan.slot))
                .isPresent();
    }

    private List<OpenSlotGroup> openSlotsOf(Shard shard) {
        return context.reportedState(shard.primary())
                .map(nodeState -> nodeState.anomalies().openSlots())
                .filter(open -> !open.isEmpty()
                        && shard.state() == ShardState.ACTIVE
                        && context.observed(shard.primary()).isUpAs(NodeRole.PRIMARY))
                .orElse(List.of());
    }

    /**
     * Returns the target shard of an open slot. A server that starts from an old RDB sets other shards' slots to
     * IMPORTING by itself, which is no migration; see {@link LeftoverKeyRepair}.
     */
    private Optional<String> targetOf(Shard reportingShard, OpenSlotGroup mark) {
        if (mark.direction() == OpenSlotGroup.Direction.MIGRATING) {
            return context.state().map().shardOf(mark.peer()).map(Shard::id);
        }
        boolean fromRdb = context.observed(reportingShard.primary())
                        .reportedState()
                        .orElseThrow()
                        .isUnverified()
                || context.leftoverKeysAt(reportingShard.id()).intersects(mark.slots());
        return fromRdb ? Optional.empty() : Optional.of(reportingShard.id());
    }

    private void track(int slot, Optional<String> target) {
        long due = context.now().nanosAfter(SlotRepair.CLOSE_ORPHAN.delayMillis());
        Orphan orphan = bySlot.computeIfAbsent(slot, first -> new Orphan(slot, ownerOf(slot), due));
        if (!target.equals(orphan.owner)) {
            target.ifPresent(orphan.targets::add);
        }
    }

    private Optional<String> ownerOf(int slot) {
        return context.state().map().ownerOf(slot).map(Shard::id);
    }

    /** Returns the slots whose delay has passed, the longest waiting first. */
    Stream<Orphan> due() {
        return idle().filter(orphan -> orphan.dueNanos <= context.now().nanos())
                .sorted(Comparator.comparingLong(orphan -> orphan.dueNanos));
    }

    /**
     * Returns the migration that takes the slot to the shard that holds its keys. It includes all other slots that were
     * left halfway between the same two shards.
     */
    SlotMove remainingMove(Orphan orphan) {
        SlotSet samePair = SlotSet.ofSlots(
                idle().filter(other -> other.owner.equals(orphan.owner) && other.holder.equals(orphan.holder))
                        .mapToInt(other -> other.slot));
        return new SlotMove(samePair.union(orphan.slots()), orphan.owner.orElseThrow(), orphan.holder.orElseThrow());
    }

    private Stream<Orphan> idle() {
        return bySlot.values().stream().filter(orphan -> !context.movingSlots().contains(orphan.slot));
    }

    /** Forgets a slot that no other shard has open or holds keys of. */
    void onClosed(Orphan orphan) {
        bySlot.remove(orphan.slot);
    }
}
