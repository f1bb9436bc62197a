package io.slotkeeper.core.raftlog;

import java.util.Map;

/**
 * Records the outcome of a backup. Only a backup that is not good enters the history.
 *
 * @param group the group; {@link Maintenance#CLUSTER} for a cluster
 * @param goodMillis when a good backup began, in milliseconds since 1970; 0 for any other outcome
 * @param code the reason code of a backup that is not good
 * @param text its description
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record BackupReported(String group, long goodMillis, String code, String text, long atMillis)
        implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        ClusterState next = state.withMaintenance(state.maintenance().withGoodBackup(group, goodMillis));
        return ApplyOutcome.unpublished(
                goodMillis > 0 ? next : next.withHistory(atMillis, group, type(), code, text, Map.of()));
    }
}
