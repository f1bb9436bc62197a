package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;
import static io.slotkeeper.core.raftlog.Preconditions.requireShard;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMapDelta;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.List;
import java.util.Map;

/**
 * Removes a shard that has no slots. Its nodes are retired, or become spares again if the shard was never formed.
 *
 * @param shard the shard id
 * @param code the stable reason code
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record ShardRemoved(String shard, String code, long atMillis) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        Shard removed = requireShard(state, shard);
        boolean migrating = state.operations()
                .batches()
                .anyMatch(w -> w.move().from().equals(shard) || w.move().to().equals(shard));
        require(
                removed.slots().isEmpty() && !migrating && state.election(shard).isEmpty(),
                RejectReason.WRONG_STATE,
                "shard " + shard + " has slots, or is changing its primary");
        SlotMapDelta delta = new SlotMapDelta(state.map().version() + 1, code, List.of(), List.of(shard));
        boolean wasFormed = removed.state() != ShardState.FORMING;
        String text = "Shard " + shard + " was removed from the cluster; its nodes are "
                + (wasFormed ? "reused only if a command names them." : "spares again.");
        List<NodeId> nodes = removed.nodes().map(Node::id).toList();
        Membership before = state.membership();
        ClusterState next = state.withoutDecisionsAbout(shard)
                .withMembership(wasFormed ? before.retire(nodes) : before.returnToSpares(nodes));
        next = next.withMaintenance(next.maintenance().withoutDrained(nodes));
        return ApplyOutcome.published(next, delta).withHistory(atMillis, shard, type(), code, text, Map.of());
    }
}
