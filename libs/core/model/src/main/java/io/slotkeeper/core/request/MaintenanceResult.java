package io.slotkeeper.core.request;

import io.slotkeeper.core.map.NodeId;
import java.util.Optional;

/** The result of a {@link MaintenanceRequest}. */
public sealed interface MaintenanceResult extends Result permits MaintenanceResult.Done, Result.Refused {
    /**
     * The request was carried out.
     *
     * @param shard the shard of the pause or of the node; empty for all shards, or for a node that is in no shard
     * @param node the drained node
     * @param leftMillis the remaining time of a pause; otherwise 0
     * @param text a one-sentence description for the operator
     */
    record Done(String shard, Optional<NodeId> node, long leftMillis, String text) implements MaintenanceResult {}
}
