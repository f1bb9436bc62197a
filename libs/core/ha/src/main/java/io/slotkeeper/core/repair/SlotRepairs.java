package io.slotkeeper.core.repair;

import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.raftlog.Maintenance;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Function;

/** Runs the repairs that compare slots across shards, on every tick of a leader that manages the cluster. */
public final class SlotRepairs {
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
        offer(SlotRepair.END_STALE_IMPORT, shards, view -> StaleSlotStates.endStaleImports(context, view.primary()));
        if (!context.state().maintenance().isPaused(Maintenance.CLUSTER)) {
            orphanSlots.tick();
            offer(SlotRepair.CLOSE_ON_REPLICAS, shards, StaleSlotStates::closeOnReplicas);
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
}
