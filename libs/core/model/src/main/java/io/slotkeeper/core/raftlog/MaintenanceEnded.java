package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.ShardNames;
import java.util.Map;

/**
 * Ends a maintenance pause.
 *
 * @param shard the shard id, or {@link Maintenance#CLUSTER} for all shards
 * @param code {@code RESUMED} if the operator ended the pause, or {@code PAUSE_OVER} if it expired
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record MaintenanceEnded(String shard, String code, long atMillis) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        if (!state.maintenance().pauses().containsKey(shard)) {
            return ApplyOutcome.unpublished(state);
        }

        String text = "The maintenance pause of " + ShardNames.ofPause(state.map(), shard) + " is over.";
        return ApplyOutcome.unpublished(
                state.withMaintenance(state.maintenance().withoutPause(shard))
                        .withHistory(atMillis, shard, type(), code, text, Map.of()));
    }
}
