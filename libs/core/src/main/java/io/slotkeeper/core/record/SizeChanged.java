package io.slotkeeper.core.record;

import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.record.ApplyOutcome.RejectReason;
import java.util.Map;

/**
 * Another size is wanted of a cluster whose shards are not planned yet.
 *
 * @param settings desired shards and replicas
 * @param atMillis wall-clock time, milliseconds since 1970
 */
public record SizeChanged(ClusterSettings settings, long atMillis) implements SlotMapRecord {

    @Override
    public String subject() {
        return type().name();
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        if (!state.map().shards().isEmpty()) {
            return ApplyOutcome.rejected(
                    state,
                    RejectReason.ALREADY_PLANNED,
                    "the cluster has its shards since version " + state.map().version());
        }
        String text = "The cluster is to have " + settings.shards() + " shards with " + settings.replicas()
                + " replicas each instead.";
        return ApplyOutcome.unpublished(state.initializedAs(state.clusterId(), settings)
                .withHistory(atMillis, "", type(), "SIZE_CHANGED", text, Map.of()));
    }
}
