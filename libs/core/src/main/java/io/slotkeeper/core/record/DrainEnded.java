package io.slotkeeper.core.record;

import io.slotkeeper.core.map.NodeId;
import java.util.Map;

/**
 * A drained node may be promoted again.
 *
 * @param node which
 * @param code {@code DRAIN_RESTARTED} when it is back in sync, {@code DRAIN_UNDONE} on request, {@code DRAIN_FAILED} when its
 *     shard could not be handed over
 * @param text one sentence
 * @param atMillis wall-clock time, milliseconds since 1970
 */
public record DrainEnded(NodeId node, String code, String text, long atMillis) implements SlotMapRecord {

    @Override
    public String subject() {
        return "drain " + node;
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        if (!state.maintenance().drained().containsKey(node)) {
            return ApplyOutcome.unpublished(state);
        }
        String shard = state.map().shardOf(node).map(s -> s.id()).orElse("");
        return ApplyOutcome.unpublished(
                state.withMaintenance(state.maintenance().withoutDrained(node))
                        .withHistory(atMillis, shard, type(), code, text, Map.of()));
    }
}
