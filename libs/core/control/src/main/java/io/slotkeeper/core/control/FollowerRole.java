package io.slotkeeper.core.control;

import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.maintenance.Pauses;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.ClusterWarnings;
import io.slotkeeper.core.overview.LiveProgress;
import io.slotkeeper.core.overview.OperationProgressTracker;
import io.slotkeeper.core.overview.OverviewBuilder;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.request.RefusalCode;
import java.util.Optional;

/**
 * The follower role of the control loop. A follower reports the cluster status, refuses requests, and keeps its
 * connections to the agents warm.
 */
final class FollowerRole {
    private final LoopContext context;
    private final FollowerWarmUp warmUp;
    private final OperationProgressTracker progressTracker;
    private final OverviewBuilder overviews;

    FollowerRole(LoopContext context) {
        this.context = context;
        this.warmUp = new FollowerWarmUp(context);
        this.progressTracker = new OperationProgressTracker(context, Optional.empty());
        this.overviews =
                new OverviewBuilder(context, new Pauses(context), progressTracker, new ClusterWarnings(context));
    }

    void tick() {
        progressTracker.tick();
        warmUp.tick();
    }

    void onApplied(SlotMapRecord record) {
        warmUp.onApplied(record);
    }

    void onRequest(long id) {
        context.refuse(
                id, RefusalCode.NOT_LEADER, "this coordinator is not the leader; send the request to the leader");
    }

    Optional<LiveProgress> progress() {
        return progressTracker.progress();
    }

    ClusterOverview overview() {
        return overviews.overview();
    }
}
