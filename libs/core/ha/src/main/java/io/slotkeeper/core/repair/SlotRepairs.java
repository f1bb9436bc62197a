package io.slotkeeper.core.repair;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.raftlog.Maintenance;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Runs the repairs that compare slots across shards, on every tick of a leader that manages the cluster. */
public final class SlotRepairs {
    /** The limit per command. Each {@code CLUSTER SETSLOT} waits for the replicas, for a millisecond or more. */
    private static final int MAX_SLOTS_PER_COMMAND = 500;

    private final LoopContext context;
    private final RepairDispatcher dispatcher;
    private final LeftoverKeyRepair leftoverKeys;
    private final OrphanSlotRepair orphanSlots;
    private final ExternalSlotChanges externalChanges;
    private final StaleSlotViews staleSlotViews;

    public SlotRepairs(LoopContext context, Leases leases, RepairDispatcher dispatcher) {
        this.context = context;
        this.dispatcher = dispatcher;
        this.leftoverKeys = new LeftoverKeyRepair(context, leases, dispatcher);
        this.orphanSlots = new OrphanSlotRepair(context, dispatcher);
        this.externalChanges = new ExternalSlotChanges(context);
        this.staleSlotViews = new StaleSlotViews(context, leases, dispatcher);
    }

    /**
     * Runs the repairs.
     *
     * @param shards the shards that are due for a check, including all that have changed recently
     * @param comparesViews whether to compare the slot owners on all nodes too. Those repairs wait for several seconds
     */
    public void tick(Collection<Shard> shards, boolean comparesViews) {
        // These two track the nodes during a maintenance pause too.
        leftoverKeys.tick(shards);
        orphanSlots.track(shards);
        offer(SlotRepair.END_STALE_IMPORT, shards, view -> endStaleImports(context, view.primary()));
        if (!context.state().maintenance().isPaused(Maintenance.CLUSTER)) {
            orphanSlots.tick();
            offer(SlotRepair.CLOSE_ON_REPLICAS, shards, SlotRepairs::closeOnReplicas);
            if (comparesViews) {
                externalChanges.tick();
                staleSlotViews.tick();
            }
        }
    }

    private void offer(
            SlotRepair repair, Collection<Shard> shards, Function<ShardView, Optional<AgentCommand>> command) {
        for (Shard shard : shards) {
            dispatcher.offer(repair, shard, command.apply(context.view(shard)));
        }
    }

    /**
     * Ends key-by-key imports from a former primary of the source shard. The target would take the slots as soon as that node withdraws its claim,
     * and their owner would delete its keys. The imported keys stay, and the owner's MIGRATING state points to them.
     */
    private static Optional<AgentCommand> endStaleImports(ClusterModel model, ObservedNode target) {
        if (!target.isUpAs(NodeRole.PRIMARY)
                || open(target).isEmpty()
                || !model.heartbeats().hasCapability(target.node(), Capability.VALKEY_CLUSTER)) {
            return Optional.empty();
        }
        SlotSet imported = target.reportedState().orElseThrow().anomalies().openSlots().stream()
                .filter(open -> open.direction() == OpenSlotGroup.Direction.IMPORTING)
                .map(open -> servedBySuccessor(model, open.peer()).intersect(open.slots()))
                .reduce(SlotSet.empty(), SlotSet::union);
        // A bulk transfer clears the state when it deletes its keys, and slots that were handed over are the target's.
        SlotSet stale = model.state()
                .operations()
                .batches()
                .filter(batch -> batch.state() != SlotBatch.State.OPEN && batch.state() != SlotBatch.State.TAKING_BACK)
                .map(batch -> batch.move().slots())
                .reduce(imported, SlotSet::minus);
        // A command that names the target itself clears the state even if the slots hold keys.
        return stale.isEmpty()
                ? Optional.empty()
                : Optional.of(new SlotCommand.SetSlots(
                        List.of(new SlotStateChange(SlotStateChange.Kind.STABLE, stale, target.id()))));
    }

    private static SlotSet servedBySuccessor(ClusterModel model, NodeId source) {
        return model.state()
                .map()
                .shardOf(source)
                .map(shard -> model.observed(shard.primary()))
                .filter(owner -> !owner.id().equals(source) && owner.isUpAs(NodeRole.PRIMARY))
                .flatMap(ObservedNode::reportedState)
                .map(ReportedNodeState::slots)
                .orElse(SlotSet.empty());
    }

    /**
     * Closes slots that are open on a replica but not on its primary. A Valkey replica keeps the states that it had as a
     * primary, and states whose end it has missed. It accepts slot commands only from its primary, so the command goes
     * there.
     */
    private static Optional<AgentCommand> closeOnReplicas(ShardView view) {
        if (view.orphanedSlots().isEmpty()
                || view.shard().state() != ShardState.ACTIVE
                || !view.primary().isUpAs(NodeRole.PRIMARY)) {
            return Optional.empty();
        }
        SlotSet stale = view.replicas().stream()
                .filter(replica ->
                        replica.isUp() && replica.follows(view.primary().id()))
                .map(SlotRepairs::open)
                .reduce(SlotSet.empty(), SlotSet::union)
                .minus(open(view.primary()))
                .minus(view.moving());
        return stale.isEmpty()
                ? Optional.empty()
                : Optional.of(new SlotCommand.CloseSlots(
                        SlotSet.ofSlots(stale.stream().limit(MAX_SLOTS_PER_COMMAND))));
    }

    private static SlotSet open(ObservedNode node) {
        return node.reportedState().orElseThrow().anomalies().open();
    }
}
