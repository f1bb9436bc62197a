package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.requireShard;

import io.slotkeeper.core.map.ShardNames;
import java.util.Map;

/**
 * Pauses automatic failovers and repairs for one shard or for all shards. Replaces an existing pause.
 *
 * @param shard the shard id, or {@link Maintenance#CLUSTER} for all shards
 * @param forMillis the duration, measured on the leaders' clocks
 * @param reason the reason that the operator gave; may be empty
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record MaintenancePaused(String shard, long forMillis, String reason, long atMillis) implements SlotMapRecord {
    /** The reason code of the history event, and of every decision not to act because of a pause. */
    public static final String CODE = "MAINTENANCE_PAUSE";

    @Override
    public ApplyOutcome change(ClusterState state) {
        if (!shard.equals(Maintenance.CLUSTER)) {
            requireShard(state, shard);
        }

        String text = "Automatic failovers and repairs of "
                + ShardNames.ofPause(state.map(), shard) + " are paused for "
                + forMillis / 1000 + " s" + (reason.isEmpty() ? "." : ": " + reason + ".");
        return ApplyOutcome.unpublished(
                state.withMaintenance(state.maintenance().withPause(shard, new Maintenance.Pause(forMillis, reason)))
                        .withHistory(atMillis, shard, type(), CODE, text, Map.of("forMillis", forMillis)));
    }
}
