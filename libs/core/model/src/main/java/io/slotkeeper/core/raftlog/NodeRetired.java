package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.List;

/**
 * Marks a node as removed. A removed node gets a new ID if its files could not be emptied, and must not pass for an unused spare.
 *
 * @param node the new ID
 */
public record NodeRetired(NodeId node) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        require(state.map().shardOf(node).isEmpty(), RejectReason.WRONG_STATE, "node " + node + " is in a shard");
        return ApplyOutcome.unpublished(state.withMembership(state.membership().retire(List.of(node))));
    }
}
