package io.slotkeeper.core.repair;

import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.record.Maintenance;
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

    public void tick() {
        // These two track the nodes during a maintenance pause too.
        leftoverKeys.tick();
        orphanSlots.track();
        offer(SlotRepair.END_STALE_IMPORT, view -> StaleSlotStates.endStaleImports(context, view.primary()));
        if (!context.state().maintenance().isPaused(Maintenance.CLUSTER)) {
            orphanSlots.tick();
            offer(SlotRepair.CLOSE_ON_REPLICAS, StaleSlotStates::closeOnReplicas);
            externalChanges.tick();
            staleSlotViews.tick();
        }
    }

    private void offer(SlotRepair repair, Function<ShardView, Optional<AgentCommand>> command) {
        for (Shard shard : context.state().map().shards()) {
            dispatcher.offer(repair, shard, command.apply(context.view(shard)));
        }
    }
}
