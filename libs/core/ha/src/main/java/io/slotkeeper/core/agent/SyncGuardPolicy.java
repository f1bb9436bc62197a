package io.slotkeeper.core.agent;

import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SyncGuard;
import java.util.Optional;

/**
 * Decides the {@link SyncGuard} transitions that need no leader. An instance belongs to one agent.
 *
 * <pre>
 * node               guard              condition                                  next guard
 * any primary        OPEN, ON_DEMAND    it is fenced, and may have a successor     FENCED
 * cluster node       FENCED             its fence is lifted                        OPEN
 * cluster replica    awaits the leader  it is in sync, and a tool wants an RDB     OPEN
 * group member       ON_DEMAND          it is or was a replica without a command   UNVERIFIED
 * any node           BARRED             it is or was a replica                     UNVERIFIED
 * group primary      FENCED             it was a replica between two probes        UNVERIFIED
 * group member       OPEN               it had a lease, and is or was a replica    UNVERIFIED
 * group primary      FENCED, ON_DEMAND  it has a lease, and a sync is requested    OPEN
 * group primary      FENCED, OPEN       it has a lease, and no sync is requested   ON_DEMAND
 * group replica      any other          it is in sync, and a tool wants an RDB     OPEN
 * group replica      OPEN               no tool wants an RDB                       FENCED
 * </pre>
 *
 * <p>An expired lease timer counts as a fence. A fenced primary may have been replaced and still win through gossip. Its successor then becomes its replica, and must
 * keep its data.
 */
public final class SyncGuardPolicy {

    /** The last state of the current process as a primary, if it has accepted writes. */
    private Optional<ReportedNodeState> serving = Optional.empty();

    /** Whether that process had a lease then. The primary of an observed group has none, and others may demote it. */
    private boolean servedUnderLease;

    /**
     * What the agent has read from its node.
     *
     * @param syncRequested whether a client that may have an RDB is waiting for one
     * @param hasPreviousStream whether the server reports a second replication ID, as it does after a promotion
     * @param leased whether the node has a lease, and its writes are not paused
     * @param timerExpired whether the node has a {@link TimerPause}
     */
    public record View(
            ReportedNodeState node,
            boolean syncRequested,
            boolean hasPreviousStream,
            boolean leased,
            boolean timerExpired) {
        /** Returns whether the node is stopped because it may have been replaced. */
        boolean isStopped() {
            return node.fenced() || timerExpired;
        }
    }

    /** Processes a probe, and returns the guard that the node should have. */
    public SyncGuard next(View view) {
        ReportedNodeState node = view.node;
        serving = serving.filter(before -> before.runId().equals(node.runId()));
        if (opensUnverified(node) && wasDemoted(view)) {
            return SyncGuard.UNVERIFIED;
        }
        if (node.role() == NodeRole.REPLICA) {
            serving = Optional.empty();
            return ofReplica(view);
        }
        // Once the leader has to verify a new stream, the agent must not object to that stream again.
        if (!node.fenced() || (serving.isPresent() && node.syncGuard().awaitsLeader())) {
            serving = Optional.of(node);
            servedUnderLease = view.leased;
        }
        return ofPrimary(view);
    }

    /** Returns whether the node has a primary's guard, which is open or can open without a comparison of the data. */
    private boolean opensUnverified(ReportedNodeState node) {
        return switch (node.syncGuard()) {
            case ON_DEMAND, BARRED -> true;
            case FENCED -> node.isStandalone() && node.role() == NodeRole.PRIMARY;
            case OPEN -> node.isStandalone() && serving.isPresent() && servedUnderLease;
            case UNVERIFIED, ELECTED -> false;
        };
    }

    /** A primary can be a replica between two probes. Only a promotion gives it a new stream that continues another. */
    private boolean wasDemoted(View view) {
        return view.node.role() == NodeRole.REPLICA
                || (view.hasPreviousStream
                        && serving.filter(before -> !before.replicationId().equals(view.node.replicationId()))
                                .isPresent());
    }

    private SyncGuard ofPrimary(View view) {
        ReportedNodeState node = view.node;
        if (LocalEvidence.fullSync(view).isPermitted()) {
            return !node.isStandalone() || view.syncRequested ? SyncGuard.OPEN : SyncGuard.ON_DEMAND;
        }
        // The primary of a new group keeps its boot fence until its replicas have synced, and has no successor.
        boolean mayHaveSuccessor = view.isStopped() && (!node.isStandalone() || serving.isPresent());
        return mayHaveSuccessor && !node.syncGuard().awaitsLeader() && node.syncGuard() != SyncGuard.BARRED
                ? SyncGuard.FENCED
                : node.syncGuard();
    }

    /** A replica that is in sync holds its primary's data, so there is nothing to verify before a backup. */
    private static SyncGuard ofReplica(View view) {
        SyncGuard guard = view.node.syncGuard();
        boolean backup = view.syncRequested && view.node.linkUp();
        if (view.node.isStandalone()) {
            return backup ? SyncGuard.OPEN : guard == SyncGuard.OPEN && !view.syncRequested ? SyncGuard.FENCED : guard;
        }
        boolean opens = guard == SyncGuard.FENCED ? !view.node.fenced() : backup;
        return opens ? SyncGuard.OPEN : guard;
    }
}
