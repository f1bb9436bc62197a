package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.Map;

/**
 * Changes the desired size of a cluster whose shards are not planned yet.
 *
 * @param settings the desired numbers of shards and replicas
 * @param atMillis wall-clock time, in milliseconds since 1970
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
                    "the shards are already planned; the slot map is at version "
                            + state.map().version());
        }
        String text = "The cluster is now configured for " + settings.shards() + " shards with " + settings.replicas()
                + " replicas each.";
        return ApplyOutcome.unpublished(state.initializedAs(state.clusterId(), settings)
                .withHistory(atMillis, "", type(), "SIZE_CHANGED", text, Map.of()));
    }
}
