package io.slotkeeper.core.record;

import java.util.Map;

/**
 * A maintenance pause is over.
 *
 * @param shard shard id; {@link Maintenance#CLUSTER} for all
 * @param code {@code RESUMED} on request, {@code PAUSE_OVER} when its time was up
 * @param atMillis wall-clock time, milliseconds since 1970
 */
public record MaintenanceEnded(String shard, String code, long atMillis) implements SlotMapRecord {

    @Override
    public String subject() {
        return "pause " + shard;
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        if (!state.maintenance().pauses().containsKey(shard)) {
            return ApplyOutcome.unpublished(state);
        }
        String text = "The maintenance pause of "
                + (shard.equals(Maintenance.CLUSTER) ? "all shards" : "shard " + shard) + " is over.";
        return ApplyOutcome.unpublished(
                state.withMaintenance(state.maintenance().withoutPause(shard))
                        .withHistory(atMillis, shard, type(), code, text, Map.of()));
    }
}
