package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.requireUnplanned;

import io.slotkeeper.core.plan.ClusterSettings;
import java.util.Map;

/**
 * Changes the desired size of a cluster whose shards are not planned yet.
 *
 * @param settings the desired numbers of shards and replicas
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record SizeChanged(ClusterSettings settings, long atMillis) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        requireUnplanned(state.map());
        String text = "The cluster is now configured for " + settings.shards() + " shards with " + settings.replicas()
                + " replicas each.";
        return ApplyOutcome.unpublished(state.initializedAs(state.clusterId(), settings)
                .withHistory(atMillis, "", type(), "SIZE_CHANGED", text, Map.of()));
    }
}
