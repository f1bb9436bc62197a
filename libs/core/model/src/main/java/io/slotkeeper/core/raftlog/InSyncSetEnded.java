package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.Shard;
import java.util.List;
import java.util.Map;

/**
 * Removes a shard's in-sync set, so that the ordinary rules decide about its failovers and restarts.
 *
 * @param shard the shard ID
 * @param code the stable reason code
 * @param text a one-sentence explanation
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record InSyncSetEnded(String shard, String code, String text, long atMillis) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        if (state.checkpoint(shard).isEmpty()) {
            return ApplyOutcome.unpublished(state);
        }
        Shard current = state.map().shard(shard).orElseThrow();
        return ApplyOutcome.published(state.withoutInSyncSet(shard), code, List.of(current))
                .withHistory(atMillis, shard, type(), code, text, Map.of());
    }
}
