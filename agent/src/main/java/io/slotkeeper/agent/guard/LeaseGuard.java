package io.slotkeeper.agent.guard;

import io.slotkeeper.agent.AgentEndpoints;
import io.slotkeeper.agent.command.WriteGuard;
import io.slotkeeper.agent.driver.NodeDriver;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.NodeState;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.process.CpuLimitWatch;
import io.slotkeeper.bus.line.MessageTransport;
import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.lease.DataTracker;
import io.slotkeeper.core.lease.FenceTimer;
import io.slotkeeper.core.lease.LeaseEffect;
import io.slotkeeper.core.lease.LeaseEvent;
import io.slotkeeper.core.lease.LeaseKeeper;
import io.slotkeeper.core.lease.PeerLeaseGranter;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.AgentLeaseStatus;
import io.slotkeeper.core.protocol.FencingToken;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.GuardStatus;
import io.slotkeeper.core.protocol.KillReason;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.protocol.LeasePeer;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.PeerLeaseReply;
import io.slotkeeper.core.protocol.PeerLeaseRequest;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ViewDigest;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The I/O shell around the core's {@link LeaseKeeper} and {@link PeerLeaseGranter}. Passes them leases, peer replies, the
 * node's state and the time, and executes their decisions. Runs on the agent's event loop.
 */
public final class LeaseGuard implements WriteGuard {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseGuard.class);
    private static final long FENCE_RETRY_MILLIS = 20;
    private static final long UNFENCE_RETRY_MILLIS = 500;
    private static final long UNLIMITED_PAUSE_NANOS = Duration.ofDays(365).toNanos();
    private static final long KILL_DELAY_MILLIS = 10;
    private static final long LATE_HEARTBEAT_MILLIS = 20;

    private final Vertx vertx;
    private final NodeDriver driver;
    private final NodeWatch node;
    private final NodeSettings settings;
    private final DataTracker data;
    private final PeerLeaseTransport peerLeaseTransport;
    private final CpuLimitWatch cpuLimit;
    private LeaseKeeper keeper = new LeaseKeeper(LeaseTiming.defaults());
    private final PeerLeaseGranter grantedPeerLeases = new PeerLeaseGranter(System.nanoTime());
    private final FenceTimer fences = new FenceTimer();
    private Optional<MessageTransport.Registration> leases = Optional.empty();
    private Runnable cpuLimitChanged = () -> {};
    private AgentIdentity identity;
    /** The last process that this agent killed on its own initiative. */
    private Optional<LeaseEffect.Kill> killed = Optional.empty();

    private Runnable unpause = () -> {};
    private long timer = -1;
    private boolean stopped;
    private long releasedNanos = Long.MIN_VALUE;
    /** The highest term, as a fencing token, of any accepted command or lease. */
    private long obeyed;

    /**
     * Creates the guard, which is inactive until {@link #start}.
     *
     * @param endpoints the address at which other agents reach this agent
     */
    public LeaseGuard(
            Vertx vertx, AgentEndpoints endpoints, NodeDriver driver, NodeSettings settings, DataTracker data) {
        this.vertx = vertx;
        this.driver = driver;
        this.node = driver.node();
        this.settings = settings;
        this.data = data;
        this.peerLeaseTransport = new PeerLeaseTransport(vertx, endpoints);
        this.cpuLimit = new CpuLimitWatch(vertx, () -> cpuLimitChanged.run());
    }

    /** Starts receiving leases for this agent process and serving peer lease requests. */
    public Future<Void> start(MessageTransport transport, AgentIdentity identity) {
        this.identity = identity;
        leases = Optional.of(transport.subscribe(identity.leaseAddress(), this::onLeaseMessage));
        return peerLeaseTransport.start(this::answerPeerLeaseRequest);
    }

    /** Stops guarding, without changing the node. */
    public Future<Void> stop() {
        stopped = true;
        vertx.cancelTimer(timer);
        leases.ifPresent(MessageTransport.Registration::cancel);
        return peerLeaseTransport.stop();
    }

    /** Returns the agent's fencing capabilities, for its node reports. */
    public GuardStatus guardStatus() {
        return new GuardStatus(
                node.process().canKill(),
                keeper.enforcesLease(),
                peerLeaseTransport.host(),
                peerLeaseTransport.port(),
                0,
                ViewDigest.ofNodes(keeper.peerReplicas()));
    }

    /** Returns the lease timing in effect. */
    public LeaseTiming timing() {
        return keeper.timing();
    }

    /** Called after each periodic heartbeat, with the milliseconds by which it was late. */
    public void onHeartbeatSent(long lateMillis) {
        cpuLimit.checkIfDue(lateMillis >= LATE_HEARTBEAT_MILLIS);
    }

    /** Called when the node's state may have changed. */
    public void onStateRead() {
        NodeState state = node.state();
        if (state.mayBeDown()) {
            // If the process is running after all, it needs a new lease.
            step(new LeaseEvent.NodeDown());
        } else if (state.process() == ProcessState.UP && node.isViewFresh()) {
            state.nodeState().ifPresent(this::onNodeView);
        }
    }

    private void onNodeView(ReportedNodeState nodeState) {
        boolean primary =
                nodeState.role() == NodeRole.PRIMARY && !nodeState.slots().isEmpty();
        fences.onView(nodeState, System.nanoTime());
        boolean lacksData = nodeState.keys() == 0 || data.mayHaveLostData(nodeState.runId());
        step(new LeaseEvent.NodeProbed(
                driver.idKnownToReplicas(nodeState), nodeState.runId(), primary, nodeState.fenced(), lacksData));
    }

    private void onLeaseMessage(byte[] message) {
        try {
            LeaseGrant grant = LeaseGrant.decode(message);
            boolean ofOlderGeneration = FencingToken.generation(grant.term()) < FencingToken.generation(obeyed);
            if (!ofOlderGeneration && grant.sentNanos() > releasedNanos) {
                onTermAccepted(grant.term());
                settings.managed(true);
                fences.onLeaseGranted();
                data.onLeaseGranted();
                step(new LeaseEvent.Granted(grant));
            }
        } catch (MalformedEncodingException e) {
            LOG.warn("Failed to decode a lease: {}", e.getMessage());
        }
    }

    private PeerLeaseReply answerPeerLeaseRequest(PeerLeaseRequest request) {
        PeerLeaseReply reply = grantedPeerLeases.answer(request, node.state().nodeState(), data, System.nanoTime());
        LOG.debug("Peer lease request for {}: granted={} {}", request.primary(), reply.granted(), reply.text());
        return reply;
    }

    @Override
    public Optional<String> checkPromotion(AgentCommand.Promote command) {
        return grantedPeerLeases.checkPromote(command, System.nanoTime());
    }

    @Override
    public void onPromoting(AgentCommand.Promote command, Guard guard) {
        node.state()
                .nodeState()
                .ifPresent(nodeState ->
                        step(new LeaseEvent.Promoted(nodeState.runId(), System.nanoTime(), command.timing(), guard)));
    }

    @Override
    public void onFenceCommand(long epoch) {
        step(new LeaseEvent.FenceCommanded(epoch));
    }

    @Override
    public long pauseGraceNanos() {
        // No gossip demotes a standalone primary after a switchover, so its pause must not end while its agent is down.
        return driver.isStandalone() ? UNLIMITED_PAUSE_NANOS : keeper.pauseGraceNanos();
    }

    @Override
    public void onWritesPaused(long untilNanos, long graceNanos, Runnable unpause) {
        this.unpause = unpause;
        step(new LeaseEvent.WritesPaused(untilNanos, graceNanos));
    }

    @Override
    public void onWritesResumed() {
        step(new LeaseEvent.WritesResumed());
    }

    @Override
    public void onUnfenceCommand() {
        step(new LeaseEvent.UnfenceCommanded());
    }

    @Override
    public boolean isFenced() {
        return keeper.isFenced();
    }

    @Override
    public boolean isLeased() {
        return keeper.enforcesLease() && keeper.mayServe(System.nanoTime());
    }

    @Override
    public boolean mayUnfence(long epoch) {
        return keeper.mayUnfence(epoch, System.nanoTime());
    }

    @Override
    public boolean mayAllowSync(Guard guard) {
        return node.isViewFresh() && keeper.mayAllowSync(guard);
    }

    @Override
    public void onTermAccepted(long term) {
        obeyed = Math.max(obeyed, term);
    }

    @Override
    public void onReleased() {
        releasedNanos = System.nanoTime();
        vertx.cancelTimer(timer);
        keeper = new LeaseKeeper(LeaseTiming.defaults());
        // The new keeper guards nothing, but it must detect a restart that happens before a repeated release.
        node.state().nodeState().ifPresent(this::onNodeView);
    }

    private void step(LeaseEvent event) {
        if (!stopped) {
            keeper.step(event, System.nanoTime()).forEach(this::perform);
        }
    }

    private void perform(LeaseEffect effect) {
        if (effect instanceof LeaseEffect.WakeAt wake) {
            wakeAt(wake.nanos());
        } else if (effect instanceof LeaseEffect.RequestPeerLease ask) {
            ask.peers().forEach(peer -> requestPeerLease(ask, peer));
        } else if (effect instanceof LeaseEffect.Fence) {
            LOG.warn(
                    "Fencing the node: it has neither a lease from the leader nor peer leases from the agents of all its replicas");
            fences.onLeaseExpired();
            fence();
        } else if (effect instanceof LeaseEffect.Refence) {
            refence();
        } else if (effect instanceof LeaseEffect.Unfence) {
            LOG.info("The node may accept writes again");
            unfence();
        } else if (effect instanceof LeaseEffect.Unpause) {
            unpause.run();
        } else if (effect instanceof LeaseEffect.MeasureCpuWait examine) {
            node.process()
                    .waitedNanos(examine.runId())
                    .onSuccess(waited -> step(new LeaseEvent.CpuWaitMeasured(examine.runId(), waited)));
        } else if (effect instanceof LeaseEffect.Kill kill) {
            // Wait briefly: if the agent was scheduled late, the reply to its fence may still be unread because timers
            // run first.
            vertx.setTimer(KILL_DELAY_MILLIS, fired -> killUnlessFenced(kill));
        }
    }

    private void killUnlessFenced(LeaseEffect.Kill kill) {
        if (!stopped && keeper.isFencing()) {
            LOG.warn("Killing the node: {}", kill.reason().text());
            killed = Optional.of(kill);
            node.process()
                    .kill(kill.runId())
                    .onFailure(e -> LOG.error("The node could neither be fenced nor killed: {}", e.getMessage()));
        }
    }

    public void onCpuLimitChange(Runnable listener) {
        cpuLimitChanged = listener;
    }

    /** Returns the agent's own status for the heartbeat that is being sent. */
    public AgentLeaseStatus leaseStatus() {
        return new AgentLeaseStatus(
                identity.name(),
                identity.instance(),
                keeper.leaseMillis(),
                killed.map(LeaseEffect.Kill::runId).orElse(""),
                killed.map(LeaseEffect.Kill::reason).orElse(KillReason.NONE),
                obeyed,
                cpuLimit.millicores(),
                fences.takeForHeartbeat());
    }

    private void wakeAt(long nanos) {
        vertx.cancelTimer(timer);
        long millis = Math.max(1, (nanos - System.nanoTime() + 999_999) / 1_000_000);
        timer = vertx.setTimer(millis, fired -> step(new LeaseEvent.Tick()));
    }

    private void fence() {
        node.runAndRefresh(driver.fence())
                .map(replies -> replies.stream().noneMatch(NodeReply::isError))
                .otherwise(false)
                .onSuccess(done -> {
                    step(new LeaseEvent.FenceCompleted(done));
                    if (!done) {
                        vertx.setTimer(FENCE_RETRY_MILLIS, fired -> retryFence());
                    }
                });
    }

    /**
     * Retries the fence until the keeper reports that the node may serve again, is no longer guarded, or was killed.
     */
    private void retryFence() {
        if (!stopped && !keeper.mayServe(System.nanoTime())) {
            fence();
        }
    }

    private void refence() {
        LOG.warn(
                "The node's fence was lifted externally. Fencing it again, because another node may be serving its slots");
        node.runAndRefresh(driver.fence()).onFailure(e -> LOG.warn("The fence could not be set: {}", e.getMessage()));
    }

    private void unfence() {
        Optional<String> runId = currentRunId();
        node.runAndRefresh(List.of(NodeRequests.configSet(NodeSettings.MIN_REPLICAS, settings.unfencedValue())))
                .map(replies -> replies.get(0).error())
                .otherwise(Throwable::toString)
                .onSuccess(problem -> {
                    if (!problem.isEmpty()) {
                        LOG.warn("The node's fence could not be lifted: {}", problem);
                        unfenceLater(runId);
                    }
                });
    }

    /**
     * Retries lifting the fence, because nothing else would lift it without a leader. Applies only to the same process,
     * and only while it may serve.
     */
    private void unfenceLater(Optional<String> runId) {
        vertx.setTimer(UNFENCE_RETRY_MILLIS, fired -> {
            if (stopped || keeper.isFenced() || !keeper.enforcesLease() || !runId.equals(currentRunId())) {
                return;
            }
            if (node.state().process() == ProcessState.UP && node.isViewFresh() && keeper.mayServe(System.nanoTime())) {
                unfence();
            } else {
                unfenceLater(runId);
            }
        });
    }

    private Optional<String> currentRunId() {
        return node.state().nodeState().map(ReportedNodeState::runId);
    }

    private void requestPeerLease(LeaseEffect.RequestPeerLease ask, LeasePeer peer) {
        PeerLeaseRequest request = ask.request(peer, keeper.isFenced(), data);
        peerLeaseTransport
                .requestLease(peer, request)
                .onSuccess(reply -> step(new LeaseEvent.PeerReplied(reply.round(), reply.node(), reply.granted())))
                .onFailure(e -> LOG.debug("No peer lease from the agent of {}: {}", peer.node(), e.getMessage()));
    }
}
