package io.slotkeeper.core.membership;

import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.ViewDigest;
import io.slotkeeper.core.record.ReplicasAdmitted;
import java.util.List;

/**
 * Makes a newly joined replica eligible for promotion once the primary's agent reports it as a peer. Until then, the
 * primary requests peer leases only from the other replicas, and could keep serving after the new replica was promoted
 * ({@code docs/safety.md}, A6).
 */
public final class ReplicaAdmission {
    private final LoopContext context;

    public ReplicaAdmission(LoopContext context) {
        this.context = context;
    }

    public void reconcile(Shard shard) {
        if (context.state().maintenance().membership().joining().isEmpty()) {
            return;
        }
        List<NodeId> replicas = shard.replicas().stream().map(Node::id).toList();
        List<NodeId> joining = replicas.stream()
                .filter(context.state().maintenance().membership().joining()::contains)
                .toList();
        long expected = ViewDigest.ofNodes(context.state().maintenance().replicaRoles().promotable(shard).stream()
                .map(Node::id)
                .toList());
        boolean acknowledged = context.sessionOf(shard.primary())
                .filter(session -> session.report().guardStatus().peersDigest() == expected)
                .isPresent();
        if (acknowledged && !joining.isEmpty()) {
            context.propose(new ReplicasAdmitted(shard.id(), joining));
        }
    }
}
