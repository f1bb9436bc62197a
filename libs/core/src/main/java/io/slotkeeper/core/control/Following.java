package io.slotkeeper.core.control;

import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.maintenance.Pauses;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.Differences;
import io.slotkeeper.core.overview.LiveProgress;
import io.slotkeeper.core.overview.OperationWatch;
import io.slotkeeper.core.overview.Overviews;
import io.slotkeeper.core.record.SlotMapRecord;
import io.slotkeeper.core.request.RefusalCode;
import java.util.Optional;

/**
 * The follower role of the control loop. A follower reports the cluster status, refuses requests, and keeps its
 * connections to the agents warm.
 */
final class Following {
    private final LoopContext context;
    private final Standby standby;
    private final OperationWatch operationWatch;
    private final Overviews overviews;

    Following(LoopContext context) {
        this.context = context;
        this.standby = new Standby(context);
        this.operationWatch = new OperationWatch(context, Optional.empty());
        this.overviews = new Overviews(context, new Pauses(context), operationWatch, new Differences(context));
    }

    void tick() {
        operationWatch.tick();
        standby.keep();
    }

    void applied(SlotMapRecord record) {
        standby.applied(record);
    }

    void requested(long id) {
        context.refuse(id, RefusalCode.NOT_LEADER, "this coordinator is not the leader; send the request to the leader");
    }

    Optional<LiveProgress> progress() {
        return operationWatch.progress();
    }

    ClusterOverview overview() {
        return overviews.overview();
    }
}
