package io.slotkeeper.core.agent;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.AgentLeaseStatus;
import io.slotkeeper.core.protocol.FenceReport;
import io.slotkeeper.core.protocol.FencingToken;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.protocol.LeasePeer;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.PeerLeaseReply;
import io.slotkeeper.core.protocol.PeerLeaseRequest;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.safety.Facts;
import io.slotkeeper.core.safety.Permit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a server from accepting writes without the right to do so. Passes leases, commands and the server's state to the
 * {@link LeaseKeeper}, the {@link TimerPause}, the {@link TimerHolder} and the {@link PeerLeaseGranter}, and
 * executes their decisions through its ports. An instance
 * belongs to one agent process and runs on its thread.
 */
public final class NodeGuard implements PromotionGuard {
    private static final long FENCE_RETRY_MILLIS = 20;
    private static final long UNFENCE_RETRY_MILLIS = 500;

    private final GuardedNode node;
    private final AgentClock clock;
    private final DataTracker data;
    private final PeerLeaseGranter peerLeases;
    private final PauseKeeper pauses;
    private final TimerPause timerPause;
    private final TimerHolder timer;
    private final FenceTimer fences = new FenceTimer();
    private LeaseKeeper keeper = new LeaseKeeper(LeaseTiming.defaults());

    private long releasedNanos = Long.MIN_VALUE;
    /** The highest term, as a fencing token, of any accepted command or lease. */
    private long highestTerm;

    private boolean stopped;

    /**
     * Creates a guard that enforces nothing until the first lease or command.
     *
     * @param startedNanos when the agent process started; its predecessor may have granted peer leases until then
     */
    public NodeGuard(GuardedNode node, TimerConnections timers, AgentClock clock, DataTracker data, long startedNanos) {
        this.node = node;
        this.clock = clock;
        this.data = data;
        this.peerLeases = new PeerLeaseGranter(startedNanos);
        this.pauses = new PauseKeeper(node, clock, this::step);
        this.timerPause = new TimerPause(node, clock, new Consent());
        this.timer = new TimerHolder(timers, clock, node::onTimersChanged);
    }

    /** Stops guarding without changing the server, and cancels the agent's timer on its primary. */
    public void stop() {
        stopped = true;
        timer.stop();
    }

    /** Called when the server's state may have changed. */
    public void onStateRead() {
        NodeState state = node.state();
        if (state.mayBeDown()) {
            // If the process is running after all, it needs a new lease.
            step(new LeaseEvent.NodeDown());
        } else if (state.process() == ProcessState.UP && node.isViewFresh()) {
            state.nodeState().ifPresent(nodeState -> {
                onView(nodeState);
                if (!timerPause.isActive()) {
                    pauses.endLingeringPause(nodeState, isLeased() && !keeper.mayBeInCutover(node.isStandalone()));
                }
            });
        }
    }

    private void onView(ReportedNodeState nodeState) {
        boolean primary =
                nodeState.role() == NodeRole.PRIMARY && !nodeState.slots().isEmpty();
        fences.onView(nodeState, clock.nanos());
        boolean lacksData = nodeState.keys() == 0 || data.mayHaveLostData(nodeState.runId());
        if (node.isManaged()) {
            timerPause.onProbe(nodeState, primary);
        }
        step(new LeaseEvent.NodeProbed(
                node.idKnownToReplicas(nodeState),
                nodeState.runId(),
                primary,
                nodeState.fenced(),
                lacksData,
                timerPause.isActive()));
    }

    public void onLeaseGranted(LeaseGrant grant) {
        boolean ofOlderGeneration = FencingToken.generation(grant.term()) < FencingToken.generation(highestTerm);
        if (!ofOlderGeneration && grant.sentNanos() > releasedNanos) {
            onTermAccepted(grant.term());
            node.setManaged(true);
            fences.onLeaseGranted();
            data.onLeaseGranted();
            step(new LeaseEvent.Granted(grant));
        }
    }

    /** Records a leader's command that is being executed. The leader sends no timer commands to a node that has left its shard. */
    public void onCommand(AgentCommand command) {
        if (command instanceof AgentCommand.Retire) {
            timer.stop();
        }
    }

    /** Records the term of an accepted command, as a {@link FencingToken}. */
    public void onTermAccepted(long term) {
        highestTerm = Math.max(highestTerm, term);
    }

    public PeerLeaseReply answer(PeerLeaseRequest request) {
        if (timer.objectsTo(request.runId())) {
            return new PeerLeaseReply(
                    request.round(), request.node(), false, "the lease timer on the primary may have expired");
        }
        PeerLeaseReply reply = peerLeases.answer(request, node.state().nodeState(), data, clock.nanos());
        if (reply.granted()) {
            timer.onPeerLease(request.runId());
        }
        return reply;
    }

    // --- commands ------------------------------------------------------------------------------------------------

    @Override
    public Optional<String> checkPromotion(AgentCommand.Promote command) {
        return peerLeases.checkPromote(command, clock.nanos());
    }

    @Override
    public void onPromoting(AgentCommand.Promote command, Guard guard) {
        currentRunId().ifPresent(runId -> step(new LeaseEvent.Promoted(runId, clock.nanos(), command.timing(), guard)));
    }

    /** Records that a leader's fence is about to be sent to the server. Only a leader may lift that fence. */
    public void onFenceCommand(long epoch) {
        step(new LeaseEvent.FenceCommanded(epoch));
    }

    /** Fences a server that does not answer as soon as it does. Only a leader may lift that fence. */
    public void fenceLater(long epoch) {
        step(new LeaseEvent.FenceRequired(epoch));
    }

    /** Records that a leader's fence could not be set. An earlier fence stays in effect. */
    public void onFenceFailed() {
        if (node.state().nodeState().filter(ReportedNodeState::fenced).isEmpty()) {
            step(new LeaseEvent.UnfenceCommanded());
        }
    }

    /** Returns why a leader may not lift the fence now. If the result is empty, the caller must lift it. */
    public Optional<String> tryUnfence(long epoch) {
        if (mayHaveRestarted()
                || (node.isStandalone()
                        && node.state()
                                .nodeState()
                                .filter(ReportedNodeState::isUnverified)
                                .isPresent())) {
            return Optional.of("the node may have restarted, and stays fenced until its data is verified");
        }
        if (!keeper.mayUnfence(epoch, clock.nanos())) {
            return Optional.of("the node has no lease, or a newer command has fenced it; a new lease lifts a fence"
                    + " caused by lease expiry, otherwise repeat the command once the node has a lease");
        }
        step(new LeaseEvent.UnfenceCommanded());
        return Optional.empty();
    }

    /**
     * Returns whether a standalone process that the agent has not identified yet may be answering. It would accept a
     * setting while it loads its data, and serve without its boot guard afterwards.
     */
    public boolean mayHaveRestarted() {
        return !node.isViewFresh() && node.isStandalone();
    }

    /** Returns whether a command to allow full syncs was issued for the server's current process. */
    public boolean mayAllowSync(Guard guard) {
        return node.isViewFresh() && keeper.mayAllowSync(guard);
    }

    /**
     * Stops guarding a released server, and ignores the leases that are still in flight.
     *
     * @return why the server must keep Slotkeeper's settings; empty if the caller may restore the original ones
     */
    public Optional<String> tryRelease(Guard guard) {
        boolean down = node.state().mayBeDown();
        if (!down && !node.isViewFresh()) {
            return Optional.of(CommandChecks.NOT_SERVING);
        }
        boolean checked = mayAllowSync(guard);
        if (down || checked) {
            releasedNanos = clock.nanos();
            keeper = new LeaseKeeper(LeaseTiming.defaults());
            // The new keeper guards nothing, but it must detect a restart that happens before a repeated release.
            node.state().nodeState().ifPresent(this::onView);
            node.setManaged(false);
            timer.stop();
            timerPause.release();
        }
        // A process that has started since the check may be empty, and its original settings would let it overwrite
        // its replicas.
        return down || !checked
                ? Optional.of("the node is down, or has restarted since the leader checked it")
                : Optional.empty();
    }

    public PauseKeeper pauses() {
        return pauses;
    }

    public TimerHolder timer() {
        return timer;
    }

    // --- status --------------------------------------------------------------------------------------------------

    /** Returns whether the server is fenced or being fenced, by the leader or by this agent. */
    public boolean isFenced() {
        return keeper.isFenced();
    }

    /** Returns whether the server is fenced when its lease expires. */
    public boolean enforcesLease() {
        return keeper.enforcesLease();
    }

    /** Returns whether the agent enforces leases, and they let the server serve now. Says nothing about the fence. */
    public boolean isLeased() {
        return keeper.enforcesLease() && keeper.mayServe(clock.nanos());
    }

    /** Returns whether the server, if it is a primary, has a lease and is not being switched over. */
    public boolean isConfirmedPrimary() {
        return isLeased() && !pauses.isActive();
    }

    /** Returns whether an expired lease timer has paused the server's writes. */
    public boolean hasTimerExpired() {
        return timerPause.isActive();
    }

    /** Returns whether that pause lasts longer than a late renewal would explain, so that a failover may be under way. */
    public boolean isTimerPauseOverdue() {
        return timerPause.isOverdue();
    }

    private boolean isStopped() {
        return keeper.isFenced() || timerPause.isActive();
    }

    public LeaseTiming timing() {
        return keeper.timing();
    }

    /** Returns the replicas whose agents are asked for peer leases. */
    public List<NodeId> peerReplicas() {
        return keeper.peerReplicas();
    }

    /** Returns the length of the shortest lease timer; empty unless the server is a primary that could be replaced. */
    public Optional<Long> timerMillis() {
        return keeper.timerMillis();
    }

    /** Returns the condition with the agent's part in lease timers. */
    public NodeCondition addTimers(NodeCondition condition) {
        return condition.withTimers(timer.status(), timerPause.awaited());
    }

    /** Returns the agent's own status for the heartbeat that is being sent. */
    public AgentLeaseStatus takeLeaseStatus(AgentIdentity identity) {
        return new AgentLeaseStatus(
                identity.name(), identity.instance(), keeper.leaseMillis(), highestTerm, fences.takeForHeartbeat());
    }

    // --- effects -------------------------------------------------------------------------------------------------

    private void step(LeaseEvent event) {
        if (!stopped) {
            keeper.step(event, clock.nanos()).forEach(this::perform);
            timerPause.advance();
        }
    }

    private void perform(LeaseEffect effect) {
        node.onDecision(effect);
        if (effect instanceof LeaseEffect.WakeAt wake) {
            clock.wakeAt(wake.nanos(), () -> step(new LeaseEvent.Tick()));
        } else if (effect instanceof LeaseEffect.RequestPeerLease ask) {
            ask.peers()
                    .forEach(peer -> node.requestPeerLease(
                            peer,
                            ask.request(peer, isStopped(), data),
                            reply -> step(new LeaseEvent.PeerReplied(reply.round(), reply.node(), reply.granted()))));
        } else if (effect instanceof LeaseEffect.Fence) {
            fences.onLeaseExpired();
            fence();
        } else if (effect instanceof LeaseEffect.Refence) {
            // The next probe shows the result.
            node.fence(confirmed -> {});
        } else if (effect instanceof LeaseEffect.Unfence unfence) {
            unfence(unfence.permit());
        } else if (effect instanceof LeaseEffect.Pause) {
            timerPause.begin();
        }
    }

    /** Fences the server, and retries until it may serve again or is no longer guarded. */
    private void fence() {
        node.fence(confirmed -> {
            step(new LeaseEvent.FenceCompleted(confirmed));
            if (!confirmed) {
                after(FENCE_RETRY_MILLIS, () -> {
                    if (keeper.isFencing()) {
                        fence();
                    }
                });
            }
        });
    }

    /** Without a fresh view, the connection may lead to a new process, whose boot fence must stay. */
    private void unfence(Permit<Facts.Reopen> permit) {
        if (node.isViewFresh() && isForCurrentProcess(permit)) {
            node.liftFence(() -> unfenceLater(permit));
        } else {
            unfenceLater(permit);
        }
    }

    private boolean isForCurrentProcess(Permit<Facts.Reopen> permit) {
        return currentRunId().equals(Optional.of(permit.subject().process()));
    }

    /**
     * Retries lifting the fence, because nothing else would lift it without a leader. Applies only to the same process,
     * and only while it may serve.
     */
    private void unfenceLater(Permit<Facts.Reopen> permit) {
        after(UNFENCE_RETRY_MILLIS, () -> {
            if (keeper.isFenced() || !keeper.enforcesLease() || !isForCurrentProcess(permit)) {
                return;
            }
            if (node.state().process() == ProcessState.UP && node.isViewFresh() && keeper.mayServe(clock.nanos())) {
                unfence(permit);
            } else {
                unfenceLater(permit);
            }
        });
    }

    private void after(long millis, Runnable action) {
        clock.after(millis, () -> {
            if (!stopped) {
                action.run();
            }
        });
    }

    private Optional<String> currentRunId() {
        return node.state().nodeState().map(ReportedNodeState::runId);
    }

    private final class Consent implements TimerPause.Leases {
        @Override
        public Optional<List<LeasePeer>> holders() {
            return stopped || pauses.isActive() ? Optional.empty() : keeper.timerHolders(clock.nanos());
        }

        @Override
        public void requestConsent(LeasePeer holder, Runnable onGranted) {
            node.requestPeerLease(holder, keeper.consentRequest(holder).request(holder, isStopped(), data), reply -> {
                if (reply.granted()) {
                    onGranted.run();
                }
            });
        }

        @Override
        public void onAwaitedChanged() {
            node.onTimersChanged();
        }
    }

    /**
     * Measures how long an agent's primary rejects writes because of a fence, and keeps each result until a leader has most
     * likely received it. The agent measures this because a fence can begin and end while there is no leader. This class
     * reads no clock.
     */
    private static final class FenceTimer {
        private static final int MAX_REPORTS = 8;
        /**
         * How many heartbeats carry each report, because a heartbeat can be lost. Only heartbeats that follow a lease grant
         * count.
         */
        private static final int REPEATS = 2;

        private final Deque<FenceReport> reports = new ArrayDeque<>();
        private Optional<Fence> fence = Optional.empty();
        private boolean leaseExpired;
        private boolean leaseGranted;
        private long count;
        private int sent;

        private record Fence(String runId, FenceReport.Cause cause, long sinceNanos) {}

        /** Records that the agent is about to fence the node because its lease has expired. */
        void onLeaseExpired() {
            leaseExpired = true;
        }

        void onLeaseGranted() {
            leaseGranted = true;
        }

        /**
         * Processes the node's latest state. A fence that ends with a demotion or a restart is part of a failover, and is
         * not reported.
         */
        void onView(ReportedNodeState nodeState, long now) {
            boolean serves =
                    nodeState.role() == NodeRole.PRIMARY && !nodeState.slots().isEmpty();
            fence = fence.filter(open -> serves && open.runId.equals(nodeState.runId()));
            if (fence.isEmpty() && serves && nodeState.fenced()) {
                fence = Optional.of(new Fence(nodeState.runId(), cause(nodeState), now));
                leaseExpired = false;
            } else if (fence.isPresent() && !nodeState.fenced()) {
                if (reports.size() < MAX_REPORTS) {
                    reports.add(
                            new FenceReport(++count, fence.get().cause, (now - fence.get().sinceNanos) / 1_000_000));
                }
                fence = Optional.empty();
            }
        }

        private FenceReport.Cause cause(ReportedNodeState nodeState) {
            if (nodeState.isUnverified()) {
                return FenceReport.Cause.RESTART;
            }
            return leaseExpired ? FenceReport.Cause.LEASE_EXPIRED : FenceReport.Cause.OTHER;
        }

        /** Returns the report to include in the heartbeat that is being sent, and counts it as sent. */
        Optional<FenceReport> takeForHeartbeat() {
            Optional<FenceReport> oldest = Optional.ofNullable(reports.peek());
            if (oldest.isPresent() && leaseGranted && ++sent == REPEATS) {
                reports.remove();
                sent = 0;
            }
            leaseGranted = false;
            return oldest;
        }
    }
}
