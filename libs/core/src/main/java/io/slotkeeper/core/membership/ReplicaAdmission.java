package io.slotkeeper.core.membership;

import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.ViewDigest;
import io.slotkeeper.core.raftlog.DataBoundsChanged;
import io.slotkeeper.core.raftlog.ReplicasAdmitted;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.raftlog.StandbyChanged;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Makes a newly joined replica eligible for promotion once the primary's agent reports it as a peer. Until then, the
 * primary requests peer leases only from the other replicas, and could keep serving after the new replica was promoted
 * ({@code docs/safety.md}, A6).
 *
 * <p>The report must arrive at least one lease after the replica joined. A replica that was a peer before, such as a former
 * standby, is also listed in reports from before the primary's agent dropped it.
 */
public final class ReplicaAdmission {
    private final LoopContext context;
    /** When this leader first saw each node as joining. */
    private final Map<NodeId, Long> joiningSinceNanos = new HashMap<>();

    public ReplicaAdmission(LoopContext context) {
        this.context = context;
    }

    /** Makes a node wait again whenever it rejoins. */
    public void onApplied(SlotMapRecord record) {
        joiningSinceNanos.keySet().retainAll(joining());
        if (record instanceof StandbyChanged changed) {
            joiningSinceNanos.remove(changed.node());
        }
        if (record instanceof DataBoundsChanged changed) {
            changed.bounds().diverged().forEach(joiningSinceNanos::remove);
        }
    }

    public void reconcile(Shard shard) {
        if (joining().isEmpty()) {
            return;
        }
        List<NodeId> admitted = shard.replicas().stream()
                .map(Node::id)
                .filter(joining()::contains)
                .filter(node -> !context.state()
                        .maintenance()
                        .replicaRoles()
                        .diverged(shard.id())
                        .contains(node))
                .filter(node -> isAcknowledged(shard, node))
                .toList();
        if (!admitted.isEmpty()) {
            context.propose(new ReplicasAdmitted(shard.id(), admitted));
        }
    }

    private Set<NodeId> joining() {
        return context.state().maintenance().membership().joining();
    }

    private boolean isAcknowledged(Shard shard, NodeId node) {
        long sinceNanos =
                joiningSinceNanos.computeIfAbsent(node, first -> context.now().nanos());
        long expected = ViewDigest.ofNodes(context.state().maintenance().replicaRoles().leasePeers(shard).stream()
                .map(Node::id)
                .toList());
        return context.sessionOf(shard.primary())
                .filter(session -> session.receivedNanos() - sinceNanos
                        >= context.leaseOf(shard.id()).leaseNanos())
                .filter(session -> session.report().guardStatus().peersDigest() == expected)
                .isPresent();
    }
}
