package io.slotkeeper.core.agent;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.core.safety.Facts;
import io.slotkeeper.core.safety.Gate;
import io.slotkeeper.core.safety.Subject;
import io.slotkeeper.core.safety.Verdict;

/** Derives the {@link Facts} of what an agent does without a command, and asks the {@link Gate}. Pure. */
final class LocalEvidence {
    private LocalEvidence() {}

    /** Decides whether the agent may lift the fence of a process, which holds this lease and this write pause. */
    static Verdict<Facts.Reopen> unfence(
            NodeId node, String runId, boolean fencedByLeader, HeldLease lease, PauseDeadline pause, long now) {
        return Gate.decide(
                new Subject(node.hex(), runId, 0),
                new Facts.Reopen(!fencedByLeader, lease.isValid(now) && !pause.isExpired(now)));
    }

    /**
     * Decides whether a primary may serve full syncs again. The agent of a group's primary lets each one through under a lease. A cluster node has no
     * lease before its shard is formed, so its lifted fence is the evidence.
     */
    static Verdict<Facts.Reopen> fullSync(SyncGuardPolicy.View view) {
        ReportedNodeState node = view.node();
        return Gate.decide(
                new Subject(node.id().hex(), node.runId(), 0),
                new Facts.Reopen(
                        !node.syncGuard().awaitsLeader() && node.syncGuard() != SyncGuard.BARRED,
                        !view.isStopped() && (view.leased() || !node.isStandalone())));
    }
}
