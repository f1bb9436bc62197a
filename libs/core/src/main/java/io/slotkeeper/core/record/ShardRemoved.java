package io.slotkeeper.core.record;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMapDelta;
import io.slotkeeper.core.record.ApplyOutcome.RejectReason;
import java.util.List;
import java.util.Map;

/**
 * A shard without slots leaves the cluster. Its nodes are retired; if it was never formed they are spares as before.
 *
 * @param shard shard id
 * @param code stable reason code
 * @param atMillis wall-clock time, milliseconds since 1970
 */
public record ShardRemoved(String shard, String code, long atMillis) implements SlotMapRecord {

    @Override
    public String subject() {
        return ProposalSubject.shard(shard);
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        Shard gone = state.map().shard(shard).orElse(null);
        if (gone == null) {
            return ApplyOutcome.rejected(state, RejectReason.UNKNOWN_SHARD, "there is no shard " + shard);
        }
        boolean used = state.operations()
                .windows()
                .anyMatch(w -> w.move().from().equals(shard) || w.move().to().equals(shard));
        if (!gone.slots().isEmpty() || used || state.election(shard).isPresent()) {
            return ApplyOutcome.rejected(
                    state, RejectReason.WRONG_STATE, "shard " + shard + " has slots, or is changing its primary");
        }
        SlotMapDelta delta = new SlotMapDelta(state.map().version() + 1, code, List.of(), List.of(shard));
        boolean served = gone.state() != ShardState.FORMING;
        String text = "Shard " + shard + " has left the cluster; its nodes are "
                + (served ? "used again only when they are named." : "spares again.");
        List<NodeId> nodes = gone.nodes().map(Node::id).toList();
        Membership before = state.maintenance().membership();
        Maintenance maintenance = state.maintenance()
                .withoutShard(shard)
                .withMembership(served ? before.retire(nodes) : before.giveBack(nodes));
        for (Node node : gone.nodes().toList()) {
            maintenance = maintenance.withoutDrained(node.id());
        }
        return ApplyOutcome.changed(
                state.withMaintenance(maintenance)
                        .withMap(delta)
                        .withHistory(atMillis, shard, type(), code, text, Map.of()),
                delta);
    }
}
