package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.lease.FenceTimer;
import io.slotkeeper.core.lease.LeaseEffect;
import io.slotkeeper.core.lease.LeaseEvent;
import io.slotkeeper.core.lease.LeaseKeeper;
import io.slotkeeper.core.lease.PeerLeaseGranter;
import io.slotkeeper.core.lease.SyncGuardPolicy;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.AgentLeaseStatus;
import io.slotkeeper.core.protocol.ContactLoss;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.KillReason;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.protocol.LeasePeer;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.PeerLeaseReply;
import io.slotkeeper.core.protocol.PeerLeaseRequest;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.core.protocol.ViewDigest;
import io.slotkeeper.simulation.redis.FakeNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Runs the lease and peer lease logic of a simulated agent. Commands to the agent's own node take no time, unless the
 * node hangs.
 */
final class FakeGuard {
    private static final long UNLIMITED_PAUSE_NANOS = Duration.ofDays(365).toNanos();
    private static final long RETRY_MICROS = 10_000;
    private static final long LONG_AGO_NANOS = 60_000_000_000L;

    private final FakeCluster cluster;
    private final FakeAgent agent;
    private LeaseKeeper keeper = new LeaseKeeper(LeaseTiming.defaults());
    private final PeerLeaseGranter peerLeases;
    private final FenceTimer fences = new FenceTimer();
    private final SyncGuardPolicy syncGuard = new SyncGuardPolicy();
    private Optional<LeaseEffect.Kill> killed = Optional.empty();
    private boolean stopped;
    /** Until when the node's pause is needed. Any other pause is left over, perhaps from the previous agent process. */
    private long pauseNeededUntilNanos = Long.MIN_VALUE;

    private long releasedNanos = Long.MIN_VALUE;
    private long lastWakeUpId;
    private long reportedCpuLimit;
    private List<NodeId> digested = List.of();
    private long digest = ViewDigest.ofNodes(List.of());

    FakeGuard(FakeCluster cluster, FakeAgent agent) {
        this.cluster = cluster;
        this.agent = agent;
        this.peerLeases =
                new PeerLeaseGranter(agent.clockNanos() - (cluster.has(Flaw.PROMISE_FORGOTTEN) ? LONG_AGO_NANOS : 0));
    }

    /** Disables this guard because the agent process has exited. */
    void stop() {
        stopped = true;
    }

    void probeNode() {
        FakeNode node = agent.node();
        if (!node.up || agent.contactLoss() == ContactLoss.REFUSED) {
            step(new LeaseEvent.NodeDown());
        } else if (isReachable(node)) {
            ReportedNodeState nodeState = cluster.redis().nodeState(node);
            fences.onView(nodeState, agent.clockNanos());
            boolean primary =
                    nodeState.role() == NodeRole.PRIMARY && !nodeState.slots().isEmpty();
            if (node.isStandalone()) {
                endLeftoverPause(node);
                updateSyncGuard(node, nodeState);
            }
            // Without cluster mode, the replicas know their primary only by its address.
            NodeId id = node.isStandalone() ? node.standalone().address : nodeState.id();
            step(new LeaseEvent.NodeProbed(
                    id, nodeState.runId(), primary, nodeState.fenced(), agent.lacksData(nodeState)));
        }
        step(new LeaseEvent.Tick());
    }

    /** A primary stays paused until it is fenced or has a lease, because a replica may have been promoted. */
    private void endLeftoverPause(FakeNode node) {
        if (agent.clockNanos() >= pauseNeededUntilNanos && (!node.isPrimary() || node.fenced || isLeased())) {
            node.pausedUntilNanos = Long.MIN_VALUE;
        }
    }

    private boolean isLeased() {
        return keeper.enforcesLease() && keeper.mayServe(agent.clockNanos());
    }

    private void updateSyncGuard(FakeNode node, ReportedNodeState nodeState) {
        if (!node.configured && !keeper.enforcesLease()) {
            return;
        }
        SyncGuard next = syncGuard.next(new SyncGuardPolicy.View(
                nodeState,
                node.isPrimary() && cluster.redis().standalone().hasWaitingReplica(node),
                !node.formerReplicationId.isEmpty(),
                isLeased() && !node.isPaused(cluster.nanos())));
        if (next != nodeState.syncGuard()) {
            node.setSyncGuard(next);
        }
    }

    void onLeaseGranted(LeaseGrant grant) {
        agent.process().run(() -> {
            if (grant.sentNanos() > releasedNanos) {
                fences.onLeaseGranted();
                agent.dataMemory().onLeaseGranted();
                step(new LeaseEvent.Granted(grant));
            }
        });
    }

    void onReleased() {
        releasedNanos = agent.clockNanos();
        keeper = new LeaseKeeper(LeaseTiming.defaults());
    }

    LeaseTiming timing() {
        return keeper.timing();
    }

    boolean guards() {
        return keeper.enforcesLease();
    }

    long peerDigest() {
        List<NodeId> peers = keeper.peerReplicas();
        if (!peers.equals(digested)) {
            digested = peers;
            digest = ViewDigest.ofNodes(peers);
        }
        return digest;
    }

    Optional<String> promotionRefusal(AgentCommand.Promote command) {
        return peerLeases.checkPromote(command, agent.clockNanos());
    }

    void onPromoting(AgentCommand.Promote command, Guard guard) {
        step(new LeaseEvent.Promoted(
                cluster.redis().nodeState(agent.node()).runId(), agent.clockNanos(), command.timing(), guard));
    }

    void onFenceCommand(long epoch) {
        cluster.trace(() -> agent.name() + " is fenced by command");
        step(new LeaseEvent.FenceCommanded(epoch));
    }

    void onWritesPaused(long millis) {
        FakeNode node = agent.node();
        // No gossip would demote a standalone primary whose agent dies during a switchover.
        long grace = node.isStandalone() ? UNLIMITED_PAUSE_NANOS : keeper.pauseGraceNanos();
        pauseNeededUntilNanos = agent.clockNanos() + millis * 1_000_000;
        if (node.isStandalone()) {
            node.standalone().syncGuard = SyncGuard.FENCED;
        }
        if (grace > 0 && node.up && node.role == NodeRole.PRIMARY) {
            node.pausedUntilNanos =
                    cluster.nanos() + grace + (millis + AgentCommand.PauseWrites.SERVER_MARGIN_MILLIS) * 1_000_000;
        }
        step(new LeaseEvent.WritesPaused(agent.clockNanos() + millis * 1_000_000, grace));
    }

    void onWritesResumed() {
        step(new LeaseEvent.WritesResumed());
    }

    /**
     * Returns whether the node may serve full syncs. Probes first, because a real agent reaches a restarted node only
     * over a new connection, and reads the node's state first.
     */
    boolean checkFullSyncAllowed(Guard guard) {
        probeNode();
        return keeper.mayAllowSync(guard);
    }

    boolean tryUnfence(long epoch) {
        if (agent.node().isStandalone()
                && cluster.redis().nodeState(agent.node()).isUnverified()) {
            return false;
        }
        if (!keeper.mayUnfence(epoch, agent.clockNanos()) && !cluster.has(Flaw.UNFENCED_WITHOUT_LEASE)) {
            return false;
        }
        cluster.trace(() -> agent.name() + " is unfenced by command");
        step(new LeaseEvent.UnfenceCommanded());
        return true;
    }

    private void step(LeaseEvent event) {
        if (!stopped && agent.isRunning()) {
            keeper.step(event, agent.clockNanos()).forEach(this::perform);
        }
    }

    private void perform(LeaseEffect effect) {
        if (!(effect instanceof LeaseEffect.WakeAt || effect instanceof LeaseEffect.MeasureCpuWait)) {
            cluster.trace(() -> agent.name() + " decides " + effect.getClass().getSimpleName());
        }
        FakeNode node = agent.node();
        if (effect instanceof LeaseEffect.RequestPeerLease ask) {
            ask.peers().stream().filter(peer -> peer.port() != 0).forEach(peer -> ask(ask, peer));
        } else if (effect instanceof LeaseEffect.Fence) {
            fences.onLeaseExpired();
            fence(node);
        } else if (effect instanceof LeaseEffect.Refence) {
            node.fenced = true;
        } else if (effect instanceof LeaseEffect.Unfence) {
            node.fenced = node.fenced && (!node.up || node.hung);
        } else if (effect instanceof LeaseEffect.Unpause) {
            node.pausedUntilNanos = Long.MIN_VALUE;
        } else if (effect instanceof LeaseEffect.MeasureCpuWait measure) {
            long waited = cluster.has(Flaw.WAITING_NOT_COUNTED) ? 0 : node.cpuWait.waitedNanos(cluster.nanos());
            step(new LeaseEvent.CpuWaitMeasured(measure.runId(), waited));
        } else if (effect instanceof LeaseEffect.Kill kill) {
            killed = Optional.of(kill);
            cluster.redis().crash(node);
        } else if (effect instanceof LeaseEffect.WakeAt wake) {
            wakeAt(wake.nanos());
        }
    }

    /** Sends a heartbeat at once if the CPU limit has changed. */
    void reportCpuLimitChange() {
        if (reportedCpuLimit != agent.process().cpuLimitMillis()) {
            cluster.bus().report(agent);
        }
    }

    AgentLeaseStatus takeLeaseStatus() {
        reportedCpuLimit = agent.process().cpuLimitMillis();
        return new AgentLeaseStatus(
                agent.name(),
                agent.identity().instance(),
                keeper.leaseMillis(),
                killed.map(LeaseEffect.Kill::runId).orElse(""),
                killed.map(LeaseEffect.Kill::reason).orElse(KillReason.NONE),
                agent.highestTerm(),
                reportedCpuLimit,
                fences.takeForHeartbeat());
    }

    private void wakeAt(long nanos) {
        long wakeUpId = ++lastWakeUpId;
        cluster.time()
                .after(agent.process().microsUntil(nanos), () -> agent.process().run(() -> {
                    if (wakeUpId == lastWakeUpId) {
                        step(new LeaseEvent.Tick());
                    }
                }));
    }

    private boolean isReachable(FakeNode node) {
        return node.up && !node.hung && agent.contactLoss() == ContactLoss.NONE;
    }

    private void fence(FakeNode node) {
        if (isReachable(node)) {
            node.fenced = true;
            step(new LeaseEvent.FenceCompleted(true));
        } else if (node.up && !stopped) {
            agent.process().after(RETRY_MICROS, () -> {
                if (!keeper.mayServe(agent.clockNanos())) {
                    fence(node);
                }
            });
        }
    }

    private void ask(LeaseEffect.RequestPeerLease ask, LeasePeer peer) {
        PeerLeaseRequest request = ask.request(peer, keeper.isFenced(), agent.dataMemory());
        cluster.agentOf(peer.node()).ifPresent(other -> cluster.network()
                .send(
                        agent.name(),
                        other.name(),
                        () -> other.onPeerLeaseRequest(cluster.codec().roundTrip(request), this)));
    }

    /** Answers another agent's request for a peer lease. */
    void onPeerLeaseRequest(PeerLeaseRequest request, FakeGuard requester) {
        PeerLeaseReply reply = peerLeases.answer(request, agent.lastState(), agent.dataMemory(), agent.clockNanos());
        cluster.trace(() -> requester.agent.name() + " asks " + agent.name() + " for a peer lease for "
                + request.runId() + ": " + (reply.granted() ? "granted" : "refused"));
        if (reply.granted()) {
            cluster.faultTriggers().fire(FaultTriggers.Event.PROMISE, agent);
        }
        cluster.network().send(agent.name(), requester.agent.name(), () -> requester
                .agent
                .process()
                .run(() -> requester.step(new LeaseEvent.PeerReplied(reply.round(), reply.node(), reply.granted()))));
    }
}
