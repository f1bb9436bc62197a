package io.slotkeeper.core.raftlog;

import java.util.Map;

/**
 * Adds an event to the history without changing the slot map: a diagnosis, or a decision not to act with its reason.
 *
 * @param shard the shard id; empty if the event is about a node or the whole cluster
 * @param code the stable reason code
 * @param text a one-sentence explanation
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record DecisionRecorded(String shard, String code, String text, long atMillis) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        return ApplyOutcome.unpublished(state.withHistory(atMillis, shard, type(), code, text, Map.of()));
    }
}
