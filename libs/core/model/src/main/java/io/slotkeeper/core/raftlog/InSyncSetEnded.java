package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.SlotMapDelta;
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
    public String subject() {
        return ProposalSubject.inSyncSet(shard);
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        if (state.checkpoint(shard).isEmpty()) {
            return ApplyOutcome.unpublished(state);
        }
        SlotMapDelta delta =
                state.deltaOf(code, List.of(state.map().shard(shard).orElseThrow()));
        return ApplyOutcome.changed(
                state.withoutInSyncSet(shard).withMap(delta).withHistory(atMillis, shard, type(), code, text, Map.of()),
                delta);
    }
}
