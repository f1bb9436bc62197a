package io.slotkeeper.core.repair;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.context.ClusterModel;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.operation.MoveWindow;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;

/** Finds IMPORTING and MIGRATING states that Valkey keeps after a change of primary, and returns the commands that clear them. */
final class StaleSlotStates {
    /** The limit per command. Each {@code CLUSTER SETSLOT} waits for the replicas, for a millisecond or more. */
    private static final int MAX_SLOTS_PER_COMMAND = 500;

    private StaleSlotStates() {}

    /**
     * Ends key-by-key imports from a former primary of the source shard. The target would take the slots as soon as that node withdraws its claim,
     * and their owner would delete its keys. The imported keys stay, and the owner's MIGRATING state points to them.
     */
    static Optional<Order> endStaleImports(ClusterModel model, NodeSight target) {
        if (!target.isUpAs(NodeRole.PRIMARY) || !model.news().has(target.node(), Capability.VALKEY_CLUSTER)) {
            return Optional.empty();
        }
        SlotSet imported = target.view().orElseThrow().looseEnds().openSlots().stream()
                .filter(open -> open.direction() == OpenSlotGroup.Direction.IMPORTING)
                .map(open -> servedBySuccessor(model, open.peer()).intersect(open.slots()))
                .reduce(SlotSet.empty(), SlotSet::union);
        // A bulk transfer clears the state when it deletes its keys, and slots that were handed over are the target's.
        SlotSet stale = model.state()
                .operations()
                .windows()
                .filter(batch ->
                        batch.state() != MoveWindow.State.OPEN && batch.state() != MoveWindow.State.TAKING_BACK)
                .map(batch -> batch.move().slots())
                .reduce(imported, SlotSet::minus);
        // A command that names the target itself clears the state even if the slots hold keys.
        return stale.isEmpty()
                ? Optional.empty()
                : Optional.of(new SlotOrder.SetSlots(List.of(new SlotMark(SlotMark.Kind.STABLE, stale, target.id()))));
    }

    private static SlotSet servedBySuccessor(ClusterModel model, NodeId source) {
        return model.state()
                .map()
                .shardOf(source)
                .map(shard -> model.sight(shard.primary()))
                .filter(owner -> !owner.id().equals(source) && owner.isUpAs(NodeRole.PRIMARY))
                .flatMap(NodeSight::view)
                .map(NodeView::slots)
                .orElse(SlotSet.empty());
    }

    /**
     * Closes slots that are open on a replica but not on its primary. A replica keeps the states that it had as a
     * primary, and states whose end it has missed. It accepts slot commands only from its primary, so the command goes
     * there.
     */
    static Optional<Order> closeOnReplicas(ShardView view) {
        if (view.orphans().isEmpty()
                || view.shard().state() != ShardState.ACTIVE
                || !view.primary().isUpAs(NodeRole.PRIMARY)) {
            return Optional.empty();
        }
        SlotSet stale = view.replicas().stream()
                .filter(replica ->
                        replica.isUp() && replica.follows(view.primary().id()))
                .map(StaleSlotStates::open)
                .reduce(SlotSet.empty(), SlotSet::union)
                .minus(open(view.primary()))
                .minus(view.moving());
        return stale.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new SlotOrder.CloseSlots(SlotSet.ofSlots(stale.stream().limit(MAX_SLOTS_PER_COMMAND))));
    }

    private static SlotSet open(NodeSight node) {
        return node.view().orElseThrow().looseEnds().open();
    }
}
