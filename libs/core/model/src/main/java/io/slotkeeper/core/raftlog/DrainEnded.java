package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.NodeId;
import java.util.List;
import java.util.Map;

/**
 * Ends the drain of a node, which makes the node eligible for promotion again.
 *
 * @param node the node id
 * @param code {@code DRAIN_RESTARTED} if the node is back in sync, {@code DRAIN_UNDONE} if the operator cancelled the
 *     drain, or {@code DRAIN_FAILED} if the switchover of its shard failed
 * @param text a one-sentence explanation
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record DrainEnded(NodeId node, String code, String text, long atMillis) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        if (!state.maintenance().drained().containsKey(node)) {
            return ApplyOutcome.unpublished(state);
        }
        String shard = state.map().shardOf(node).map(s -> s.id()).orElse("");
        return ApplyOutcome.unpublished(
                state.withMaintenance(state.maintenance().withoutDrained(List.of(node)))
                        .withHistory(atMillis, shard, type(), code, text, Map.of()));
    }
}
