package io.slotkeeper.core.replication;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.raftlog.ReplicationRecord.StandbyChanged;
import java.util.List;
import java.util.OptionalInt;

/**
 * Commits which nodes have priority 0. A standby stops being a peer of its primary's lease only after that commit, so every leader
 * knows that it must not promote the node.
 */
public final class Standbys {
    private final LoopContext context;

    public Standbys(LoopContext context) {
        this.context = context;
    }

    public void reconcile(Shard shard) {
        List<NodeId> committed = context.state().replicaRoles().standbys();
        context.view(shard)
                .nodes()
                .filter(ObservedNode::isUp)
                .forEach(node -> node.condition()
                        .map(NodeCondition::priority)
                        .orElse(OptionalInt.empty())
                        .ifPresent(priority -> {
                            if ((priority == 0) != committed.contains(node.id())) {
                                context.propose(new StandbyChanged(
                                        node.id(), priority == 0, context.now().epochMillis()));
                            }
                        }));
    }
}
