package io.slotkeeper.core.raftlog;

/**
 * Saves the remaining time of a maintenance pause, so that the next leader can continue the countdown without relying
 * on a wall clock.
 *
 * @param shard the shard id, or {@link Maintenance#CLUSTER} for all shards
 * @param remainingMillis the remaining time
 */
public record PauseTimeUpdated(String shard, long remainingMillis) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        Maintenance.Pause pause = state.maintenance().pauses().get(shard);
        return ApplyOutcome.unpublished(
                pause == null
                        ? state
                        : state.withMaintenance(state.maintenance()
                                .withPause(shard, new Maintenance.Pause(remainingMillis, pause.reason()))));
    }
}
