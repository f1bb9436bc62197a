package io.slotkeeper.agent.guard;

import io.slotkeeper.agent.AgentEndpoints;
import io.slotkeeper.agent.command.Guardian;
import io.slotkeeper.agent.driver.NodeDriver;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.NodeState;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.process.CpuLimitWatch;
import io.slotkeeper.bus.line.Lines;
import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.lease.DataMemory;
import io.slotkeeper.core.lease.FenceTimer;
import io.slotkeeper.core.lease.LeaseEffect;
import io.slotkeeper.core.lease.LeaseEvent;
import io.slotkeeper.core.lease.LeaseKeeper;
import io.slotkeeper.core.lease.Promises;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.AgentNote;
import io.slotkeeper.core.protocol.EndorseReply;
import io.slotkeeper.core.protocol.EndorseRequest;
import io.slotkeeper.core.protocol.Endorser;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.Guarding;
import io.slotkeeper.core.protocol.KillReason;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.Rank;
import io.slotkeeper.core.protocol.ViewDigest;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The I/O shell around the core's {@link LeaseKeeper} and {@link Promises}. Passes them leases, peer replies, the
 * node's state and the time, and executes their decisions. Runs on the agent's event loop.
 */
public final class LeaseGuard implements Guardian {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseGuard.class);
    private static final long RETRY_MILLIS = 20;
    private static final long UNFENCE_AGAIN_MILLIS = 500;
    private static final long LAST_LOOK_MILLIS = 10;
    private static final long HELD_UP_MILLIS = 20;

    private final Vertx vertx;
    private final NodeDriver driver;
    private final NodeWatch node;
    private final NodeSettings settings;
    private final DataMemory data;
    private final Endorsements endorsements;
    private final CpuLimitWatch cpuLimit;
    private LeaseKeeper keeper = new LeaseKeeper(LeaseTiming.defaults());
    private final Promises promises = new Promises(System.nanoTime());
    private final FenceTimer fences = new FenceTimer();
    private Optional<Lines.Registration> leases = Optional.empty();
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
     * @param serving the address at which other agents reach this agent
     */
    public LeaseGuard(Vertx vertx, AgentEndpoints serving, NodeDriver driver, NodeSettings settings, DataMemory data) {
        this.vertx = vertx;
        this.driver = driver;
        this.node = driver.node();
        this.settings = settings;
        this.data = data;
        this.endorsements = new Endorsements(vertx, serving);
        this.cpuLimit = new CpuLimitWatch(vertx, () -> cpuLimitChanged.run());
    }

    /** Starts receiving leases for this agent process and serving peer lease requests. */
    public Future<Void> start(Lines lines, AgentIdentity identity) {
        this.identity = identity;
        leases = Optional.of(lines.hear(identity.leaseAddress(), this::received));
        return endorsements.start(this::answer);
    }

    /** Stops guarding, without changing the node. */
    public Future<Void> stop() {
        stopped = true;
        vertx.cancelTimer(timer);
        leases.ifPresent(Lines.Registration::end);
        return endorsements.stop();
    }

    /** Returns the agent's fencing capabilities, for its node reports. */
    public Guarding guarding() {
        return new Guarding(
                node.process().canKill(),
                keeper.guards(),
                endorsements.host(),
                endorsements.port(),
                0,
                ViewDigest.ofNodes(keeper.askedReplicas()));
    }

    /** Returns the lease timing in effect. */
    public LeaseTiming timing() {
        return keeper.timing();
    }

    /** Called after each periodic heartbeat, with the milliseconds by which it was late. */
    public void beaten(long lateMillis) {
        cpuLimit.look(lateMillis >= HELD_UP_MILLIS);
    }

    /** Called when the node's state may have changed. */
    public void stateRead() {
        NodeState state = node.state();
        if (state.process() == ProcessState.GONE) {
            step(new LeaseEvent.NodeGone());
        } else if (state.process() == ProcessState.UP && node.isViewFresh()) {
            state.view().ifPresent(this::seen);
        }
    }

    private void seen(NodeView view) {
        boolean primary = view.role() == NodeRole.PRIMARY && !view.slots().isEmpty();
        fences.onView(view, System.nanoTime());
        boolean lacksData = view.keys() == 0 || data.isOlder(view.runId());
        step(new LeaseEvent.NodeSeen(view.id(), view.runId(), primary, view.fenced(), lacksData));
    }

    private void received(byte[] message) {
        try {
            LeaseGrant grant = LeaseGrant.decode(message);
            boolean ofFormerGroup = Rank.era(grant.term()) < Rank.era(obeyed);
            if (!ofFormerGroup && grant.sentNanos() > releasedNanos) {
                obeyed(grant.term());
                settings.inCharge(true);
                fences.onLeaseGranted();
                step(new LeaseEvent.Granted(grant));
            }
        } catch (MalformedEncodingException e) {
            LOG.warn("Failed to decode a lease: {}", e.getMessage());
        }
    }

    private EndorseReply answer(EndorseRequest request) {
        EndorseReply reply = promises.answer(request, node.state().view(), data, System.nanoTime());
        LOG.debug("Peer lease request for {}: granted={} {}", request.primary(), reply.promised(), reply.text());
        return reply;
    }

    @Override
    public Optional<String> objection(Order.Promote order) {
        return promises.objection(order, System.nanoTime());
    }

    @Override
    public void promoting(Order.Promote order, Guard guard) {
        node.state()
                .view()
                .ifPresent(
                        view -> step(new LeaseEvent.Promoted(view.runId(), System.nanoTime(), order.timing(), guard)));
    }

    @Override
    public void fencedByOrder(long epoch) {
        step(new LeaseEvent.FenceOrdered(epoch));
    }

    @Override
    public long pauseGraceNanos() {
        return keeper.pauseGraceNanos();
    }

    @Override
    public void writesPaused(long untilNanos, long graceNanos, Runnable unpause) {
        this.unpause = unpause;
        step(new LeaseEvent.WritesPaused(untilNanos, graceNanos));
    }

    @Override
    public void writesResumed() {
        step(new LeaseEvent.WritesResumed());
    }

    @Override
    public void unfencedByOrder() {
        step(new LeaseEvent.UnfenceOrdered());
    }

    @Override
    public boolean isFenced() {
        return keeper.isFenced();
    }

    @Override
    public boolean mayUnfence(long epoch) {
        return keeper.mayUnfence(epoch, System.nanoTime());
    }

    @Override
    public boolean mayFeed(Guard guard) {
        return node.isViewFresh() && keeper.mayFeed(guard);
    }

    @Override
    public void obeyed(long term) {
        obeyed = Math.max(obeyed, term);
    }

    @Override
    public void released() {
        releasedNanos = System.nanoTime();
        vertx.cancelTimer(timer);
        keeper = new LeaseKeeper(LeaseTiming.defaults());
        // The new keeper guards nothing, but it must detect a restart that happens before a repeated release.
        node.state().view().ifPresent(this::seen);
    }

    private void step(LeaseEvent event) {
        if (!stopped) {
            keeper.step(event, System.nanoTime()).forEach(this::perform);
        }
    }

    private void perform(LeaseEffect effect) {
        if (effect instanceof LeaseEffect.WakeAt wake) {
            wakeAt(wake.nanos());
        } else if (effect instanceof LeaseEffect.Ask ask) {
            ask.endorsers().forEach(endorser -> ask(ask, endorser));
        } else if (effect instanceof LeaseEffect.Fence) {
            LOG.warn("Fencing the node: it has neither a lease from the leader nor peer leases from the agents of all its replicas");
            fences.onLeaseExpired();
            fence();
        } else if (effect instanceof LeaseEffect.Refence) {
            refence();
        } else if (effect instanceof LeaseEffect.Unfence) {
            LOG.info("The node may accept writes again");
            unfence();
        } else if (effect instanceof LeaseEffect.Unpause) {
            unpause.run();
        } else if (effect instanceof LeaseEffect.Examine examine) {
            node.process()
                    .waitedNanos(examine.runId())
                    .onSuccess(waited -> step(new LeaseEvent.Examined(examine.runId(), waited)));
        } else if (effect instanceof LeaseEffect.Kill kill) {
            // Wait briefly: if the agent was scheduled late, the reply to its fence may still be unread because timers
            // run first.
            vertx.setTimer(LAST_LOOK_MILLIS, fired -> killUnlessFenced(kill));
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
    public AgentNote note() {
        return new AgentNote(
                identity.name(),
                identity.instance(),
                keeper.leaseMillis(),
                killed.map(LeaseEffect.Kill::runId).orElse(""),
                killed.map(LeaseEffect.Kill::reason).orElse(KillReason.NONE),
                obeyed,
                cpuLimit.millis(),
                fences.takeForNote());
    }

    private void wakeAt(long nanos) {
        vertx.cancelTimer(timer);
        long millis = Math.max(1, (nanos - System.nanoTime() + 999_999) / 1_000_000);
        timer = vertx.setTimer(millis, fired -> step(new LeaseEvent.Tick()));
    }

    private void fence() {
        node.runAndRead(driver.fence())
                .map(replies -> replies.stream().noneMatch(NodeReply::isError))
                .otherwise(false)
                .onSuccess(done -> {
                    step(new LeaseEvent.FenceEnded(done));
                    if (!done) {
                        vertx.setTimer(RETRY_MILLIS, fired -> fenceAgain());
                    }
                });
    }

    /**
     * Retries the fence until the keeper reports that the node may serve again, is no longer guarded, or was killed.
     */
    private void fenceAgain() {
        if (!stopped && !keeper.mayServe(System.nanoTime())) {
            fence();
        }
    }

    private void refence() {
        LOG.warn("The node's fence was lifted externally. Fencing it again, because another node may be serving its slots");
        node.runAndRead(driver.fence()).onFailure(e -> LOG.warn("The fence could not be set: {}", e.getMessage()));
    }

    private void unfence() {
        Optional<String> run = run();
        node.runAndRead(List.of(NodeRequests.configSet(NodeSettings.MIN_REPLICAS, settings.unfenced())))
                .map(replies -> replies.get(0).error())
                .otherwise(Throwable::toString)
                .onSuccess(problem -> {
                    if (!problem.isEmpty()) {
                        LOG.warn("The node's fence could not be lifted: {}", problem);
                        unfenceLater(run);
                    }
                });
    }

    /**
     * Retries lifting the fence, because nothing else would lift it without a leader. Applies only to the same process,
     * and only while it may serve.
     */
    private void unfenceLater(Optional<String> run) {
        vertx.setTimer(UNFENCE_AGAIN_MILLIS, fired -> {
            if (stopped || keeper.isFenced() || !keeper.guards() || !run.equals(run())) {
                return;
            }
            if (node.state().process() == ProcessState.UP && node.isViewFresh() && keeper.mayServe(System.nanoTime())) {
                unfence();
            } else {
                unfenceLater(run);
            }
        });
    }

    private Optional<String> run() {
        return node.state().view().map(NodeView::runId);
    }

    private void ask(LeaseEffect.Ask ask, Endorser endorser) {
        EndorseRequest request = ask.request(endorser, keeper.isFenced(), data);
        endorsements
                .ask(endorser, request)
                .onSuccess(reply -> step(new LeaseEvent.Answered(reply.round(), reply.node(), reply.promised())))
                .onFailure(e -> LOG.debug("No peer lease from the agent of {}: {}", endorser.node(), e.getMessage()));
    }
}
