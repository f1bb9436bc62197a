package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.NodeId;
import java.util.List;

/**
 * Makes new replicas eligible for promotion, once the lease of their primary lists them as peers.
 *
 * @param shard the shard id
 * @param nodes the replicas
 */
public record ReplicasAdmitted(String shard, List<NodeId> nodes) implements SlotMapRecord {
    public ReplicasAdmitted {
        nodes = List.copyOf(nodes);
    }

    @Override
    public ApplyOutcome change(ClusterState state) {
        // A node may have diverged since the proposal.
        List<NodeId> diverged = state.replicaRoles().diverged(shard);
        List<NodeId> peers =
                nodes.stream().filter(node -> !diverged.contains(node)).toList();
        return ApplyOutcome.unpublished(state.withMembership(state.membership().admit(peers)));
    }
}
