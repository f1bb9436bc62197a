package io.slotkeeper.core.maintenance;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.MaintenanceRecord.DrainEnded;

/**
 * Ends the drain of a node once it has restarted and is either the primary or a replica in sync. The node is then
 * eligible for promotion again.
 */
public record Drains(LoopContext context) {

    public void reconcile(Shard shard) {
        if (context.state().maintenance().drained().isEmpty()) {
            return;
        }
        ShardView view = context.view(shard);
        view.nodes()
                .filter(this::hasRestarted)
                .filter(node -> isBack(view, node))
                .forEach(node -> context.propose(new DrainEnded(
                        node.id(),
                        "DRAIN_RESTARTED",
                        node.name() + " has restarted and is in sync. It can be promoted again.",
                        context.now().epochMillis())));
    }

    private boolean hasRestarted(ObservedNode node) {
        String before = context.state().maintenance().drained().get(node.id());
        return before != null && node.isUp() && !node.runId().equals(before);
    }

    private static boolean isBack(ShardView view, ObservedNode node) {
        if (node.id().equals(view.primary().id())) {
            return node.isUpAs(NodeRole.PRIMARY);
        }
        return node.follows(view.primary().id()) && node.reports(ReportedNodeState::synced);
    }
}
