package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.agent.GuardedNode;
import io.slotkeeper.core.agent.LeaseEffect;
import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.agent.SyncGuardPolicy;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.LeasePeer;
import io.slotkeeper.core.protocol.PeerLeaseReply;
import io.slotkeeper.core.protocol.PeerLeaseRequest;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/** Executes the decisions of the product's {@link NodeGuard} and {@link SyncGuardPolicy} on a simulated server. */
final class FakeGuardedNode implements GuardedNode {
    private final FakeCluster cluster;
    private final FakeAgent agent;
    private final FakeNodeConnection connection;
    private final SyncGuardPolicy syncGuard = new SyncGuardPolicy();
    private boolean managed;

    FakeGuardedNode(FakeCluster cluster, FakeAgent agent, FakeNodeConnection connection) {
        this.cluster = cluster;
        this.agent = agent;
        this.connection = connection;
    }

    /** Applies the sync guard's transition for a fresh view of a standalone or barred server. */
    void updateSyncGuard(ReportedNodeState view) {
        FakeNode node = agent.node();
        if (!(node.isStandalone() || node.barred) || !isManaged()) {
            return;
        }
        SyncGuard next = syncGuard.next(new SyncGuardPolicy.View(
                view,
                node.isPrimary() && cluster.redis().standalone().hasWaitingReplica(node),
                !node.formerReplicationId.isEmpty(),
                agent.guard().isConfirmedPrimary(),
                agent.guard().hasTimerExpired()));
        if (next != view.syncGuard()) {
            node.setSyncGuard(next);
        }
    }

    @Override
    public NodeState state() {
        return agent.state();
    }

    @Override
    public boolean isViewFresh() {
        return connection.isViewFresh();
    }

    @Override
    public boolean isStandalone() {
        return agent.node().isStandalone();
    }

    @Override
    public NodeId idKnownToReplicas(ReportedNodeState nodeState) {
        return isStandalone() ? agent.node().standalone().address : nodeState.id();
    }

    @Override
    public boolean isManaged() {
        return managed || agent.node().configured;
    }

    @Override
    public void setManaged(boolean value) {
        managed = value;
    }

    @Override
    public void fence(Consumer<Boolean> onResult) {
        connection.send(() -> agent.node().fenced = true, onResult);
    }

    @Override
    public void liftFence(Runnable onFailure) {
        send(() -> agent.node().fenced = false, onFailure);
    }

    @Override
    public void unpause(Runnable onFailure) {
        send(() -> agent.node().pausedUntilNanos = Long.MIN_VALUE, onFailure);
    }

    private void send(Runnable effect, Runnable onFailure) {
        connection.send(effect, executed -> {
            if (!executed) {
                onFailure.run();
            }
        });
    }

    @Override
    public long expiredTimers() {
        return connection.expiredTimers();
    }

    @Override
    public void pauseWrites(boolean counted) {
        send(
                () -> {
                    agent.node().pauseForTimer(counted ? 1 : 0);
                    agent.node().timerNoticed = true;
                },
                () -> {});
    }

    @Override
    public void resumeWrites(LongPredicate test, Consumer<Boolean> onResult) {
        connection.send(() -> {}, read -> {
            boolean resumes =
                    read && connection.isOpen() && !connection.isSilent() && test.test(agent.node().expiredTimers);
            if (resumes) {
                cluster.trace(() -> agent.name() + " resumes writes after a timer");
                agent.node().resumeAfterTimers();
            }
            onResult.accept(resumes);
            if (resumes) {
                agent.process().after(1, agent::probe);
            }
        });
    }

    @Override
    public void dismissClients() {
        unpause(() -> {});
    }

    @Override
    public void onTimersChanged() {
        agent.process().after(1, () -> cluster.bus().report(agent));
    }

    @Override
    public void requestPeerLease(LeasePeer peer, PeerLeaseRequest request, Consumer<PeerLeaseReply> onReply) {
        if (peer.port() != 0) {
            cluster.agentOf(peer.node())
                    .ifPresent(other -> send(
                            agent, other, () -> answer(other, cluster.codec().roundTrip(request), onReply)));
        }
    }

    private void answer(FakeAgent peer, PeerLeaseRequest request, Consumer<PeerLeaseReply> onReply) {
        PeerLeaseReply reply = peer.guard().answer(request);
        cluster.trace(() -> agent.name() + " asks " + peer.name() + " for a peer lease for " + request.runId() + ": "
                + (reply.granted() ? "granted" : "refused"));
        if (reply.granted()) {
            cluster.faultTriggers().fire(FaultTriggers.Event.PROMISE, peer);
        }
        send(peer, agent, () -> onReply.accept(reply));
    }

    private void send(FakeAgent from, FakeAgent to, Runnable onArrival) {
        cluster.network().send(from.name(), to.name(), () -> to.process().run(onArrival));
    }

    @Override
    public void onDecision(LeaseEffect decision) {
        if (!(decision instanceof LeaseEffect.WakeAt)) {
            cluster.trace(() -> agent.name() + " decides " + decision.getClass().getSimpleName());
        }
    }
}
