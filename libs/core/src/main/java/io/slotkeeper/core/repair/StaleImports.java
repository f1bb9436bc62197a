package io.slotkeeper.core.repair;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.operation.MoveWindow;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Ends the marks by which a primary of Valkey imports slots, key by key, from a former primary of their shard. It would take the slots as soon as
 * that one claims them no more, and their owner would delete its keys. The keys that have come stay, and the owner's marks tell of them. A pause does
 * not stop this.
 */
public final class StaleImports {
    /** Valkey turns its marks to the successor at once, unless it has forgotten that one; its agent tells within a heartbeat or two. */
    private static final long PATIENCE_MILLIS = 300;

    private static final long ORDER_MILLIS = 2000;

    private final LoopContext context;

    /** By shard. */
    private final Map<String, Long> dueNanos = new HashMap<>();

    public StaleImports(LoopContext context) {
        this.context = context;
    }

    public void tick() {
        context.state().map().shards().forEach(this::attendTo);
    }

    private void attendTo(Shard target) {
        SlotSet slots = stale(context.sight(target.primary()));
        if (slots.isEmpty()) {
            dueNanos.remove(target.id());
            return;
        }
        long due = dueNanos.computeIfAbsent(target.id(), first -> context.now().nanosAfter(PATIENCE_MILLIS));
        if (context.now().nanos() - due >= 0) {
            dueNanos.put(target.id(), context.now().nanosAfter(ORDER_MILLIS));
            end(target, slots);
        }
    }

    private SlotSet stale(NodeSight target) {
        if (!target.isUpAs(NodeRole.PRIMARY) || !target.view().orElseThrow().mayBeValkey()) {
            return SlotSet.empty();
        }
        SlotSet slots = target.view().orElseThrow().looseEnds().openSlots().stream()
                .filter(mark -> mark.direction() == OpenSlotGroup.Direction.IMPORTING)
                .map(this::ofSuccessor)
                .reduce(SlotSet.empty(), SlotSet::union);
        // Copies are deleted with their marks, and what is handed over is the target's anyway.
        return context.state()
                .operations()
                .windows()
                .filter(window ->
                        window.state() != MoveWindow.State.OPEN && window.state() != MoveWindow.State.TAKING_BACK)
                .map(window -> window.move().slots())
                .reduce(slots, SlotSet::minus);
    }

    /** The slots of a mark that another node of the shard serves than the one that it names. */
    private SlotSet ofSuccessor(OpenSlotGroup mark) {
        return context.state()
                .map()
                .shardOf(mark.peer())
                .map(source -> context.sight(source.primary()))
                .filter(owner -> !owner.id().equals(mark.peer()) && owner.isUpAs(NodeRole.PRIMARY))
                .flatMap(NodeSight::view)
                .map(NodeView::slots)
                .orElse(SlotSet.empty())
                .intersect(mark.slots());
    }

    /** A mark that names the node itself is ended whatever keys it holds. */
    private void end(Shard target, SlotSet slots) {
        SlotMark stable =
                new SlotMark(SlotMark.Kind.STABLE, slots, target.primary().id());
        context.send(
                target.primary(),
                target.id(),
                context.state().nextElectionEpoch(target),
                new SlotOrder.SetSlots(List.of(stable)),
                context.onAgentClock(target.primary(), context.now().nanosAfter(ORDER_MILLIS)),
                ORDER_MILLIS,
                outcome -> {});
    }
}
