package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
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
    public String subject() {
        return ProposalSubject.lease(shard);
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        boolean current = state.map()
                .shard(shard)
                .filter(known -> known.epoch() == epoch && known.state() == ShardState.ACTIVE)
                .filter(known ->
                        nodes.stream().allMatch(node -> known.replica(node).isPresent()))
                .isPresent();
        return current
                ? ApplyOutcome.unpublished(
                        state.withMembership(state.membership().join(nodes)))
                : ApplyOutcome.rejected(state, RejectReason.STALE_EPOCH, "shard " + shard + " has just changed");
    }
}
