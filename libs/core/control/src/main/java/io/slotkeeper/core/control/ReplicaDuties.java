package io.slotkeeper.core.control;

import io.slotkeeper.core.lease.StrictWrites;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.replication.DataBoundsKeeper;
import io.slotkeeper.core.replication.DataSets;
import io.slotkeeper.core.replication.InSyncSets;
import io.slotkeeper.core.replication.Standbys;

/** Commits the identity of a shard's data, and which replicas its writes and its failovers rely on. */
final class ReplicaDuties {
    private final LoopContext context;
    private final InSyncSets inSyncSets;
    private final StrictWrites strictWrites;
    private final DataBoundsKeeper dataBounds;
    private final Standbys standbys;

    ReplicaDuties(LoopContext context) {
        this.context = context;
        this.inSyncSets = new InSyncSets(context);
        this.strictWrites = new StrictWrites(context);
        this.dataBounds = new DataBoundsKeeper(context);
        this.standbys = new Standbys(context);
    }

    void onApplied(SlotMapRecord record) {
        inSyncSets.onApplied(record);
    }

    void reconcile(Shard shard) {
        inSyncSets.reconcile(shard);
        if (context.isManaging(shard)) {
            new DataSets(context).reconcile(shard);
            dataBounds.reconcile(shard);
            strictWrites.reconcile(shard);
            standbys.reconcile(shard);
        }
    }
}
