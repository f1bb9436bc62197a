package io.slotkeeper.coordinator.control;

import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.SiteRecord.SiteActivated;
import io.slotkeeper.core.raftlog.SiteRecord.SiteRetired;
import io.slotkeeper.core.raftlog.SiteRecord.StateCopied;
import io.slotkeeper.core.raftlog.Sites;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Passes the events of the log to the control loop, and lets it lead only while its coordinator group is the active one. In any other group, even
 * the Raft leader is a follower. Runs on the control loop's context.
 */
final class ActiveOnly implements Consumer<ControlEvent> {
    private final boolean startsAsStandby;
    private final Consumer<ControlEvent> loop;
    private Optional<ControlEvent.LeadershipGained> raftLeadership = Optional.empty();
    private boolean leading;

    /** @param startsAsStandby whether a group without a state waits for a copy, instead of founding a cluster */
    ActiveOnly(boolean startsAsStandby, Consumer<ControlEvent> loop) {
        this.startsAsStandby = startsAsStandby;
        this.loop = loop;
    }

    /** Returns the role of a group with this state. May be called from any thread. */
    Sites.Role roleIn(ClusterState state) {
        return startsAsStandby && !state.initialized()
                ? Sites.Role.STANDBY
                : state.sites().role();
    }

    @Override
    public void accept(ControlEvent event) {
        switch (event) {
            case ControlEvent.LeadershipGained gained -> {
                raftLeadership = Optional.of(gained);
                continueWith(gained.state());
            }
            case ControlEvent.LeadershipLost _ -> {
                raftLeadership = Optional.empty();
                stopLeading();
            }
            case ControlEvent.RecordApplied applied
            when applied.record() instanceof StateCopied
                    || applied.record() instanceof SiteRetired
                    || applied.record() instanceof SiteActivated -> {
                if (applied.outcome().rejection().isEmpty()) {
                    stopLeading();
                    continueWith(applied.outcome().state());
                }
            }
            default -> loop.accept(event);
        }
    }

    private void stopLeading() {
        if (leading) {
            leading = false;
            loop.accept(new ControlEvent.LeadershipLost());
        }
    }

    private void continueWith(ClusterState state) {
        Optional<ControlEvent.LeadershipGained> gained = raftLeadership.filter(_ -> roleIn(state) == Sites.Role.ACTIVE);
        leading = gained.isPresent();
        loop.accept(gained.<ControlEvent>map(
                        raft -> new ControlEvent.LeadershipGained(raft.term(), state, raft.freshClusterId()))
                .orElseGet(() -> new ControlEvent.StateReplaced(state)));
    }
}
