package io.slotkeeper.coordinator.control;

import io.slotkeeper.bus.Heartbeats;
import io.slotkeeper.bus.connection.PeriodicTimer;
import io.slotkeeper.coordinator.load.ClusterLoad;
import io.slotkeeper.coordinator.membership.MemberStates;
import io.slotkeeper.core.control.ControlLoop;
import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.LiveProgress;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.ElectionAborted;
import io.slotkeeper.core.raftlog.PrimaryActivated;
import io.slotkeeper.core.raftlog.PrimaryElected;
import io.slotkeeper.core.request.Request;
import io.slotkeeper.core.request.Result;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the control loop: passes events to it one at a time, and executes the effects that it returns. Runs on the same
 * event loop as the connections to the agents.
 *
 * <pre>
 * heartbeats        ─┐                       ┌─ propose → consensus log
 * log, membership   ─┼→ ControlLoop.step() ──┼─ send    → agents
 * ticks, requests   ─┘                       └─ responses, log lines, probes, metrics
 * </pre>
 */
final class ControlVerticle extends VerticleBase implements Effect.Handler {
    /** The tick interval in milliseconds, which equals the heartbeat interval. */
    private static final long TICK_MILLIS = 100;

    /** The control loop counts as behind when two ticks are due. */
    private static final long BEHIND_NANOS = 2 * TICK_MILLIS * 1_000_000;

    /**
     * The maximum time that frames are held back for a promotion. A promotion that takes longer is not waiting for the
     * CPU.
     */
    private static final long PROMOTION_MILLIS = 30;

    /**
     * The maximum time that log lines and metrics are held back. By then clients have also switched to the new primary.
     */
    private static final long RECOVERY_MILLIS = 60;

    private static final int TICKS_PER_SECOND = 10;

    /** In a larger cluster, a tick or a lease round takes longer than the commit of an election. */
    private static final int SMALL_CLUSTER_NODES = 200;

    private static final Logger LOG = LoggerFactory.getLogger(ControlVerticle.class);

    private final ControlLoop loop;
    private final ControlPorts ports;
    private final LeaderDrill leaderDrill;
    private final ControlMetrics metrics;
    private final ClusterLoad load;
    private final MemberStates members;
    private final ClusterSampler sampler;
    private final PendingResults requests = new PendingResults();
    private final Map<Long, PrimaryActivated> unpublished = new HashMap<>();
    private final HeartbeatQueue heartbeats = new HeartbeatQueue(new HeartbeatTarget());
    private DeferredOutput frames;
    private DeferredOutput logOutput;

    /** The ticks and lease rounds, which wait for a promotion in a large cluster. */
    private DeferredOutput routineWork;

    private final CommandSender commands;
    private final ShardHostPublisher hosts;
    private NodeProber prober;
    private LeadershipCheck leadership;
    private LeaderConnectivityMonitor connectivity;
    private long nextRequest = 1;
    private long lastTickNanos;
    private long lastWakeUpNanos = System.nanoTime();
    private long ticks;
    private long term;
    private volatile boolean leading;

    ControlVerticle(
            ControlLoop loop,
            ControlPorts ports,
            LeaderDrill leaderDrill,
            ControlMetrics metrics,
            ClusterLoad load,
            MemberStates members) {
        this.members = members;
        this.loop = loop;
        this.ports = ports;
        this.leaderDrill = leaderDrill;
        this.metrics = metrics;
        this.load = load;
        this.sampler = new ClusterSampler(loop, ports, metrics, load);
        this.hosts = new ShardHostPublisher(ports.transport());
        this.commands = new CommandSender(ports.transport(), this::step);
    }

    @Override
    public Future<?> start() {
        frames = new DeferredOutput(vertx, PROMOTION_MILLIS);
        logOutput = new DeferredOutput(vertx, RECOVERY_MILLIS);
        routineWork = new DeferredOutput(vertx, PROMOTION_MILLIS);
        prober = new NodeProber(vertx, this::step);
        leadership = new LeadershipCheck(ports.transport(), ports, event -> routineWork.submit(() -> enqueue(event)));
        connectivity = new LeaderConnectivityMonitor(ports);
        lastTickNanos = System.nanoTime();
        PeriodicTimer.start(vertx, TICK_MILLIS, () -> routineWork.submit(() -> heartbeats.tick(this::tick)));
        ports.inbox().attach(context);
        leadership.serve();
        connectivity.serve();
        load.listen(ports.transport());
        Heartbeats.listen(ports.transport(), this::onHeartbeat);
        return Future.succeededFuture();
    }

    private void onHeartbeat(Heartbeat heartbeat) {
        heartbeat.load().ifPresent(load::onReport);
        heartbeat.condition().ifPresent(condition -> members.onAgentIn(condition.agent(), condition.member()));
        heartbeats.add(heartbeat);
        hosts.onReport(heartbeat.report(), loop.state().map(), leading);
    }

    /** Connects the {@link HeartbeatQueue} to the control loop. */
    private final class HeartbeatTarget implements HeartbeatQueue.Loop {
        @Override
        public void process(Heartbeat heartbeat) {
            step(new ControlEvent.HeartbeatReceived(heartbeat));
        }

        @Override
        public List<Node> urgentNodes(AgentReport report) {
            return loop.urgentNodes(report);
        }

        @Override
        public boolean isBehind() {
            return nanos() - lastTickNanos >= BEHIND_NANOS;
        }

        @Override
        public void runLater(Runnable task) {
            vertx.setTimer(1, timer -> task.run());
        }

        @Override
        public long nanos() {
            return System.nanoTime();
        }
    }

    private void tick() {
        long now = System.nanoTime();
        long lagMillis = Math.max(0, (now - lastTickNanos) / 1_000_000 - TICK_MILLIS);
        lastTickNanos = now;
        metrics.recordLoopLag(lagMillis);
        load.recordLoopDelay(lagMillis);
        step(new ControlEvent.Tick(lagMillis));
        if (++ticks % TICKS_PER_SECOND == 0) {
            connectivity.observe(
                    loop.reachableAgents(Clock.now()), loop.state().map().nodeCount(), leading);
            sampler.sampleIfDue(leading);
        }
    }

    /** Processes one event. Must be called on this verticle's context. */
    void step(ControlEvent event) {
        if (event instanceof ControlEvent.LeadershipGained gained) {
            term = gained.term();
            setLeading(true);
        } else if (event instanceof ControlEvent.LeadershipLost) {
            setLeading(false);
        }
        List<Effect> effects = loop.step(event, Clock.now());
        // Proposals and commands go first, because other processes wait for them. Effects that only report come
        // afterwards.
        perform(effects, true);
        frames.submit(() -> publishChange(event));
        if (endsElection(event)) {
            frames.release();
            ports.inbox().put(routineWork::release);
        }
        perform(effects, false);
    }

    private void perform(List<Effect> effects, boolean urgent) {
        for (Effect effect : effects) {
            if (isUrgent(effect) == urgent) {
                perform(effect);
            }
        }
    }

    private static boolean endsElection(ControlEvent event) {
        return event instanceof ControlEvent.RecordApplied applied
                && (applied.record() instanceof PrimaryActivated || applied.record() instanceof ElectionAborted);
    }

    private void flushOutput() {
        frames.release();
        logOutput.release();
    }

    private static boolean isUrgent(Effect effect) {
        return effect instanceof Effect.Propose || effect instanceof Effect.Send;
    }

    /**
     * Executes one effect. A failure must not affect the other effects, and is reported to the control loop so that the
     * loop does not wait forever.
     */
    private void perform(Effect effect) {
        try {
            effect.accept(this);
        } catch (RuntimeException e) {
            LOG.error("{} failed", effect, e);
            if (effect instanceof Effect.Propose propose) {
                enqueue(new ControlEvent.ProposalFailed(propose.record(), String.valueOf(e.getMessage())));
            } else if (effect instanceof Effect.Send send) {
                enqueue(new ControlEvent.CommandLost(send.command().id(), true));
            }
        }
    }

    private void enqueue(ControlEvent event) {
        ports.inbox().put(() -> step(event));
    }

    private void setLeading(boolean isLeader) {
        flushOutput();
        leading = isLeader;
        metrics.leads(isLeader);
        ControlEventLogger.leadership(isLeader, term);
    }

    private void publishChange(ControlEvent event) {
        if (event instanceof ControlEvent.RecordApplied applied) {
            ports.stateChanged(applied.outcome().state());
            applied.outcome().delta().ifPresent(delta -> {
                if (applied.record() instanceof PrimaryActivated activated && leading) {
                    unpublished.put(delta.version(), activated);
                }
                ports.publisher().published(applied.outcome().state().map(), delta);
            });
        } else if (event instanceof ControlEvent.StateReplaced replaced) {
            stateReplaced(replaced.state());
        } else if (event instanceof ControlEvent.LeadershipGained gained) {
            stateReplaced(gained.state());
            ports.publisher().onLeadershipGained();
        }
    }

    private void stateReplaced(ClusterState state) {
        ports.stateChanged(state);
        ports.publisher().replaced(state.map());
    }

    /** Records that a version of the slot map has been sent to all subscribers. */
    void published(long version, long micros) {
        PrimaryActivated activated = unpublished.remove(version);
        if (activated != null) {
            logOutput.submit(() -> metrics.phase("publish", micros));
            // This commits one more record, which also tells the followers that the activation is committed. Their
            // subscribers would otherwise wait for the next Raft heartbeat.
            enqueue(new ControlEvent.Published(activated.shard(), activated.epoch(), micros));
        }
    }

    /**
     * Returns whether this coordinator is the leader as of the last processed event. At startup the log runs ahead of
     * the events: the log may already be the leader while old records are still queued. May be called from any thread.
     */
    boolean leading() {
        return leading;
    }

    /** Returns whether any command is in flight. May be called from any thread. */
    boolean hasCommandsInFlight() {
        return commands.hasCommandsInFlight();
    }

    ClusterOverview overview() {
        flushOutput();
        return loop.overview(Clock.now());
    }

    Optional<LiveProgress> progress() {
        flushOutput();
        return loop.progress(Clock.now());
    }

    /** Submits a request to the control loop. Must be called on this verticle's context. */
    Future<Result> submit(Request<?> request) {
        long id = nextRequest++;
        Future<Result> answer = requests.register(id);
        step(new ControlEvent.Requested(id, request));
        return answer;
    }

    @Override
    public void answer(Effect.Answer effect) {
        // Publish first, so that a client that has the response also sees the slot map that it refers to.
        flushOutput();
        if (requests.answer(effect.requestId(), effect.result())) {
            leaderDrill.inject(vertx, effect.result(), ports.log());
        }
    }

    @Override
    public void propose(Effect.Propose effect) {
        long proposed = System.nanoTime();
        ports.log().propose(effect.record()).whenComplete((outcome, failure) -> {
            if (failure == null) {
                metrics.committed(System.nanoTime() - proposed);
            } else {
                enqueue(new ControlEvent.ProposalFailed(effect.record(), String.valueOf(failure.getMessage())));
            }
        });
        if (effect.record() instanceof PrimaryElected) {
            frames.hold();
            logOutput.hold();
            if (loop.state().map().nodeCount() > SMALL_CLUSTER_NODES) {
                routineWork.hold();
            }
        }
    }

    @Override
    public void send(Effect.Send effect) {
        commands.send(effect);
    }

    @Override
    public void probe(Effect.Probe effect) {
        prober.probe(effect);
    }

    @Override
    public void reportEvent(Effect.ReportEvent effect) {
        record(state -> {
            metrics.countEvent(effect.code());
            ControlEventLogger.write(effect, state);
        });
    }

    @Override
    public void promoted(Effect.Promoted effect) {
        record(state -> {
            metrics.promoted(effect);
            ControlEventLogger.write(effect, state);
        });
    }

    /** Defers an update of the log and the metrics, capturing the current state. */
    private void record(Consumer<ClusterState> recording) {
        ClusterState state = loop.state();
        logOutput.submit(() -> recording.accept(state));
    }

    @Override
    public void confirmLeadership(Effect.ConfirmLeadership effect) {
        leadership.confirm(effect);
    }

    @Override
    public void grant(Effect.Grant effect) {
        ports.transport().send(effect.address(), effect.grant().encode());
    }

    @Override
    public void wakeUp(Effect.WakeUp effect) {
        long dueNanos = System.nanoTime() + effect.afterMillis() * 1_000_000;
        vertx.setTimer(effect.afterMillis(), _ -> {
            // A lost host makes the shards of all its primaries ask for a tick at about the same time.
            if (lastWakeUpNanos - dueNanos < 0) {
                lastWakeUpNanos = System.nanoTime();
                step(new ControlEvent.Tick(0));
            }
        });
    }

    @Override
    public Future<?> stop() {
        logOutput.release();
        requests.stop();
        return Future.succeededFuture();
    }
}
