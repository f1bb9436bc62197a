package io.slotkeeper.core.request;

import io.slotkeeper.core.map.NodeId;
import java.util.Optional;

/** What became of an {@link MaintenanceRequest}. */
public sealed interface MaintenanceResult extends Result permits MaintenanceResult.Done, Result.Refused {
    /**
     * It is done.
     *
     * @param shard whose pause, or the node's; empty for all shards, or a node without one
     * @param node the drained node
     * @param leftMillis of a pause; 0 otherwise
     * @param text one sentence for people
     */
    record Done(String shard, Optional<NodeId> node, long leftMillis, String text) implements MaintenanceResult {}
}
