package io.slotkeeper.core.migrate;

import static io.slotkeeper.core.migrate.FakePort.outcomeOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.CopyStep;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.SlotCommand;
import java.util.Map;
import java.util.TreeMap;

/** Executes the commands that transfer keys between {@link FakeSlotNodes}: atomically, in bulk, or key by key. */
final class FakeKeyTransfers {
    private final FakeSlotNodes cluster;

    FakeKeyTransfers(FakeSlotNodes cluster) {
        this.cluster = cluster;
    }

    CommandOutcome copySlots(FakeSlots from, SlotCommand.CopySlots command) {
        FakeSlots to = cluster.node(command.target().id());
        from.finished = from.finished.minus(command.slots());
        boolean importing = command.slots().stream().allMatch(to.importing::containsKey);
        if (command.step() == CopyStep.STOP) {
            return outcomeOf(true, "", new MoveStats(0, 0, 0, 0).toMap());
        }
        if (cluster.refusal.isPresent() || !importing) {
            return outcomeOf(false, cluster.refusal.orElse("MOVED"), Map.of());
        }
        long moved = 0;
        for (int slot : command.slots().stream().toArray()) {
            assertThat(command.step() != CopyStep.BEGIN || !to.copies.containsKey(slot))
                    .as("the target has no keys when a copy begins")
                    .isTrue();
            moved += from.keys.getOrDefault(slot, 0L);
            to.copies.put(slot, from.keys.getOrDefault(slot, 0L));
            to.writes.put(slot, from.writes.getOrDefault(slot, 0L));
        }
        Map<String, Long> stats = new TreeMap<>(new MoveStats(moved, moved * 100, 0, 0).toMap());
        if (command.step() == CopyStep.FINISH) {
            from.finished = from.finished.union(command.slots());
            stats.putAll(FakeSlotNodes.COPIED.toMap());
        }
        return outcomeOf(true, "", stats);
    }

    CommandOutcome moveKeys(NodeId id, SlotCommand.MoveKeys command) {
        if (cluster.refusal.isPresent()) {
            return outcomeOf(false, cluster.refusal.get(), new MoveStats(0, 0, 1, 0).toMap());
        }
        FakeSlots from = cluster.node(id);
        FakeSlots to = cluster.node(command.target().id());
        long moved = 0;
        for (int slot : command.slots().stream().toArray()) {
            boolean open = from.migrating.containsKey(slot) && to.importing.containsKey(slot);
            boolean owned = command.target().id().equals(to.owners.get(slot));
            long keys = from.keys.getOrDefault(slot, 0L);
            if (keys > 0 && !open && !owned) {
                return outcomeOf(false, "MOVED", new MoveStats(moved, 0, 1, 0).toMap());
            }
            moved += keys;
            to.keys.merge(slot, keys, Long::sum);
            from.keys.remove(slot);
        }
        return outcomeOf(true, "", new MoveStats(moved, moved * 100, 0, 500).toMap());
    }
}
