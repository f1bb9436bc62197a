package io.slotkeeper.core.migrate;

import static io.slotkeeper.core.migrate.FakePort.outcomeOf;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.observation.OpenSlots;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.HistoryFork;
import io.slotkeeper.core.protocol.KeysLeft;
import io.slotkeeper.core.protocol.MigrationTraits;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.ReplicationPosition;
import io.slotkeeper.core.protocol.ScanStats;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.slot.SlotSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Fake nodes that keep slot states and keys as Redis does, and that execute agent commands. */
class FakeSlotNodes {
    static final long KEYS_PER_SLOT = 3;

    ClusterState state;
    Optional<String> refusal = Optional.empty();
    SlotSet bigSlots = SlotSet.empty();
    /** The nodes that do not respond. */
    final Set<NodeId> down = new HashSet<>();
    /** The free memory of every node, in bytes. */
    Optional<Long> memoryLeft = Optional.empty();

    /** Whether the operator has started to migrate the slots manually. */
    boolean startedManually;

    final Set<String> caches = new HashSet<>();
    /** Whether saves keep running. */
    boolean saving;

    Optional<String> saveFailure = Optional.empty();
    /** The replication position of every target when it has received all keys. */
    static final ReplicationPosition COPIED = new ReplicationPosition(7, 4711);

    /** The history fork that every node reports. */
    Optional<HistoryFork> fork = Optional.empty();

    /** The traits that nodes report. Nodes without special traits have no entry. */
    final Map<NodeId, MigrationTraits> traits = new HashMap<>();

    final Map<NodeId, FakeSlots> nodes = new HashMap<>();

    private final FakeKeyTransfers transfers = new FakeKeyTransfers(this);

    FakeSlotNodes(ClusterState state) {
        this.state = state;
        state.map()
                .shards()
                .forEach(shard -> shard.nodes().forEach(node -> {
                    FakeSlots slots = new FakeSlots();
                    state.map()
                            .shards()
                            .forEach(owner -> slots.owners.put(
                                    owner.slots(), owner.primary().id()));
                    nodes.put(node.id(), slots);
                }));
        state.map()
                .shards()
                .forEach(shard -> shard.slots().stream()
                        .forEach(slot -> nodes.get(shard.primary().id()).keys.put(slot, KEYS_PER_SLOT)));
    }

    FakeSlots node(int number) {
        return nodes.get(Samples.id(number));
    }

    Set<NodeId> ids() {
        return nodes.keySet();
    }

    FakeSlots node(NodeId id) {
        return nodes.get(id);
    }

    void raiseEpoch(NodeId id) {
        nodes.get(id).configEpoch =
                1 + nodes.values().stream().mapToLong(n -> n.configEpoch).max().orElse(0);
    }

    CommandOutcome execute(NodeId id, AgentCommand command) {
        if (down.contains(id)) {
            return outcomeOf(false, "the node does not answer", Map.of());
        }
        if (command instanceof SlotCommand.SetSlots set) {
            for (SlotStateChange slotState : set.slotStates()) {
                for (int slot : slotState.slots().stream().toArray()) {
                    Optional<String> refused = setSlot(id, slot, slotState);
                    if (refused.isPresent()) {
                        return outcomeOf(false, refused.get(), Map.of());
                    }
                }
            }
            return outcomeOf(true, "", Map.of());
        }
        if (command instanceof SlotCommand.ScanSlots scan) {
            SlotSet found = scan.slots().intersect(bigSlots);
            return outcomeOf(true, "", new ScanStats(1, 100, found, found.isEmpty() ? 1 : 1 << 30).toMap());
        }
        if (command instanceof AgentCommand.BumpEpoch) {
            raiseEpoch(id);
        }
        if (command instanceof AgentCommand.PauseWrites) {
            pauseHandedOver(id);
            return outcomeOf(true, "", Map.of());
        }
        if (command instanceof AgentCommand.Report || command instanceof AgentCommand.BumpEpoch) {
            return outcomeOf(true, "", Map.of());
        }
        if (command instanceof SlotCommand.CountKeys count) {
            long keys = count.slots().stream()
                    .mapToLong(slot -> nodes.get(id).held(slot))
                    .sum();
            Map<String, Long> stats = new TreeMap<>();
            stats.put(SlotCommand.CountKeys.KEYS, startedManually ? 1 : keys);
            Optional.ofNullable(traits.get(id)).ifPresent(own -> stats.putAll(own.toMap()));
            fork.ifPresent(last -> stats.putAll(last.toMap()));
            memoryLeft.ifPresent(bytes -> stats.put(SlotCommand.CountKeys.MEMORY_LEFT, bytes));
            return outcomeOf(true, "", stats);
        }
        if (command instanceof SlotCommand.SaveData) {
            return saveFailure
                    .map(text -> outcomeOf(false, MoveProblem.SAVE_FAILED.message(text), Map.of()))
                    .orElse(outcomeOf(true, "", new MoveStats(0, 0, saving ? 1 : 0, 0).toMap()));
        }
        if (command instanceof SlotCommand.CopySlots copy) {
            return transfers.copySlots(nodes.get(id), copy);
        }
        if (command instanceof SlotCommand.CutOverSlots change) {
            if (change.sourceOnly()) {
                nodes.get(id).giveAway(change.slots(), change.target().id());
            } else if (!isPrimary(change.target().id())) {
                return outcomeOf(false, "the target is gone, or follows another", Map.of());
            } else {
                takeOver(change.target().id(), change.slots());
            }
            return outcomeOf(true, "", Map.of());
        }
        if (command instanceof SlotCommand.RestoreKeys restore) {
            return node(id).restore(node(restore.owner().id()), restore);
        }
        if (command instanceof SlotCommand.PurgeSlots purge) {
            return node(id).purge(id, purge);
        }
        return transfers.moveKeys(id, (SlotCommand.MoveKeys) command);
    }

    /** Models a write pause only for slots that the log has already assigned to another shard. */
    private void pauseHandedOver(NodeId id) {
        FakeSlots node = nodes.get(id);
        state.operations()
                .batches()
                .filter(batch -> batch.state() == SlotBatch.State.SWITCHED)
                .map(batch -> batch.move().slots())
                .filter(slots -> node.ownsAll(slots, id))
                .forEach(slots -> node.finished = node.finished.union(slots));
    }

    void crash(NodeId id) {
        down.add(id);
    }

    /**
     * Simulates a manual migration of a slot with its keys. All nodes learn the new owner, but the slot map does not
     * change.
     */
    void moveManually(int slot, NodeId from, NodeId to) {
        nodes.get(to).copies.remove(slot);
        nodes.get(to).keys.put(slot, nodes.get(from).keys.remove(slot));
        nodes.values().forEach(node -> {
            node.owners.put(slot, to);
            node.importing.remove(slot);
            node.migrating.remove(slot);
        });
    }

    boolean isPrimary(NodeId id) {
        return state.map().shards().stream()
                .anyMatch(shard -> shard.primary().id().equals(id));
    }

    /**
     * Makes the node serve the keys that it holds for the slots. All other nodes learn the new owner, and their keys
     * become unserved copies.
     */
    void takeOver(NodeId owner, SlotSet slots) {
        slots.stream()
                .forEach(slot -> nodes.forEach((id, node) -> {
                    boolean was = id.equals(node.owners.get(slot));
                    node.owners.put(slot, owner);
                    node.migrating.remove(slot);
                    Map<Integer, Long> before = id.equals(owner) ? node.copies : node.keys;
                    Map<Integer, Long> after = id.equals(owner) ? node.keys : node.copies;
                    if (id.equals(owner)) {
                        node.importing.remove(slot);
                    }
                    node.finished = node.finished.minus(SlotSet.ofSlots(IntStream.of(slot)));
                    if (was != id.equals(owner) && before.containsKey(slot)) {
                        after.put(slot, before.remove(slot));
                    }
                }));
    }

    /** Simulates {@code CLUSTER SETSLOT}. */
    Optional<String> setSlot(NodeId id, int slot, SlotStateChange slotState) {
        FakeSlots self = nodes.get(id);
        boolean keys = self.keys.getOrDefault(slot, 0L) > 0;
        boolean own = id.equals(self.owners.get(slot));
        switch (slotState.kind()) {
            case IMPORTING -> {
                if (own) {
                    return Optional.of("I'm already the owner of hash slot " + slot);
                }
                self.owners.put(slot, slotState.node());
                self.importing.put(slot, slotState.node());
                raiseEpoch(id);
            }
            case MIGRATING -> {
                if (!own) {
                    return Optional.of("I'm not the owner of hash slot " + slot);
                }
                self.migrating.put(slot, slotState.node());
            }
            case NODE -> {
                if (slotState.node().equals(id) && self.copies.containsKey(slot)) {
                    takeOver(id, SlotSet.ofSlots(IntStream.of(slot)));
                    return Optional.empty();
                }
                if (own && !slotState.node().equals(id) && keys) {
                    return Optional.of(KeysLeft.message(slot));
                }
                if (!keys) {
                    self.migrating.remove(slot);
                }
                if (slotState.node().equals(id)) {
                    self.importing.remove(slot);
                }
                self.owners.put(slot, slotState.node());
            }
            case STABLE -> {
                if (!slotState.node().equals(id) && keys) {
                    return Optional.of(KeysLeft.message(slot));
                }
                self.importing.remove(slot);
                self.migrating.remove(slot);
            }
        }
        return Optional.empty();
    }

    /** Promotes a replica. It gets the slot states of the Promote command and the keys of the former primary. */
    void failOver(String shard, Node successor, NodeId former) {
        // The replica is promoted only after it has learned who owns the slots that were cut over. The new owner has
        // been announced by then.
        state.operations()
                .batches()
                .filter(w ->
                        w.state() == SlotBatch.State.SWITCHED && w.move().from().equals(shard))
                .forEach(w -> takeOver(
                        state.map().shard(w.move().to()).orElseThrow().primary().id(),
                        w.move().slots()));
        FakeSlots old = nodes.get(former);
        FakeSlots fresh = nodes.get(successor.id());
        fresh.owners.putAll(old.owners);
        SlotSet owned = state.map().shard(shard).orElseThrow().slots();
        fresh.owners.put(owned.intersect(old.owners.of(former)), successor.id());
        fresh.keys.clear();
        fresh.keys.putAll(old.keys);
        fresh.writes.clear();
        fresh.writes.putAll(old.writes);
        fresh.copies.clear();
        fresh.copies.putAll(old.copies);
        old.keys.clear();
        old.copies.clear();
        old.finished = SlotSet.empty();
        old.importing.clear();
        old.migrating.clear();
        for (SlotStateChange slotState : OpenSlots.slotStatesOf(state, shard, successor.id())) {
            slotState.slots().stream().forEach(slot -> setSlot(successor.id(), slot, slotState));
        }
        SlotSet claimed = owned.intersect(fresh.owners.of(successor.id()));
        for (FakeSlots node : nodes.values()) {
            SlotSet imported = SlotSet.ofSlots(node.importing.keySet().stream().mapToInt(Integer::intValue));
            node.owners.put(claimed.minus(imported), successor.id());
        }
    }

    /** Simulates a client write to the node that serves the slot. Returns false while that node has paused writes. */
    boolean write(int slot) {
        return state.map().shards().stream()
                .map(shard -> shard.primary().id())
                .filter(id -> id.equals(nodes.get(id).owners.get(slot)))
                .map(nodes::get)
                .filter(node -> !node.finished.contains(slot))
                .peek(node -> node.writes.merge(slot, 1L, Long::sum))
                .findFirst()
                .isPresent();
    }

    long keysEverywhere(SlotSet slots) {
        return nodes.values().stream()
                .flatMapToLong(node -> slots.stream().mapToLong(slot -> node.keys.getOrDefault(slot, 0L)))
                .sum();
    }
}
