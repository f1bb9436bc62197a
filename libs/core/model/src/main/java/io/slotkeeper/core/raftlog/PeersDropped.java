package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.requireUnchanged;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.ShardState;
import java.util.List;

/**
 * Lets a primary serve without the consent of these replicas. They count as joining again, so their lease timers justify no failover until
 * {@link ReplicasAdmitted}.
 *
 * @param shard the shard ID
 * @param epoch the shard epoch that the decision was based on
 * @param nodes the replicas
 */
public record PeersDropped(String shard, long epoch, List<NodeId> nodes) implements SlotMapRecord {
    public PeersDropped {
        nodes = List.copyOf(nodes);
    }

    @Override
    public ApplyOutcome change(ClusterState state) {
        requireUnchanged(
                state,
                shard,
                epoch,
                known -> known.state() == ShardState.ACTIVE
                        && nodes.stream().allMatch(node -> known.replica(node).isPresent()));
        return ApplyOutcome.unpublished(state.withMembership(state.membership().join(nodes)));
    }
}
