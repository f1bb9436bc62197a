package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;

import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.Map;

/**
 * The first record of every log. It sets the id and the desired size of the cluster.
 *
 * @param clusterId a random id that the first leader generates
 * @param settings the desired numbers of shards and replicas
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record ClusterInitialized(String clusterId, ClusterSettings settings, long atMillis) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        require(
                !state.initialized(),
                RejectReason.ALREADY_INITIALIZED,
                "the cluster is already initialized as " + state.clusterId());
        String text = "Cluster " + clusterId + " is configured for " + settings.shards() + " shards with "
                + settings.replicas() + " replicas each.";
        return ApplyOutcome.unpublished(state.initializedAs(clusterId, settings)
                .withHistory(atMillis, "", type(), "CLUSTER_INITIALIZED", text, Map.of()));
    }
}
