package io.slotkeeper.coordinator.control;

import io.slotkeeper.bus.Heartbeats;
import io.slotkeeper.bus.RedisPing;
import io.slotkeeper.bus.connection.PeriodicTimer;
import io.slotkeeper.bus.connection.RequestFailedException;
import io.slotkeeper.coordinator.load.ClusterLoad;
import io.slotkeeper.coordinator.membership.MemberStates;
import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.control.ControlLoop;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.LiveProgress;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.Presence;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.ElectionAborted;
import io.slotkeeper.core.raftlog.PrimaryActivated;
import io.slotkeeper.core.raftlog.PrimaryElected;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Request;
import io.slotkeeper.core.request.Result;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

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

    private static final int SAMPLED_NODES_PER_SECOND = 50;

    /** Leaves two samples for each step of the trend. */
    private static final int MAX_SAMPLE_INTERVAL_SECONDS = 5;

    /** In a larger cluster, a tick or a lease round takes longer than the commit of an election. */
    private static final int SMALL_CLUSTER_NODES = 200;

    private static final Logger LOG = LoggerFactory.getLogger(ControlVerticle.class);

    private final ControlLoop loop;
    private final ControlPorts ports;
    private final LeaderDrill leaderDrill;
    private final ControlMetrics metrics;
    private final ClusterLoad load;
    private final MemberStates members;
    private final Map<Long, Promise<Result>> requests = new HashMap<>();
    private final AtomicInteger commandsInFlight = new AtomicInteger();
    private final Map<Long, PrimaryActivated> unpublished = new HashMap<>();
    private final HeartbeatQueue heartbeats = new HeartbeatQueue(new HeartbeatTarget());
    private DeferredOutput frames;
    private DeferredOutput logOutput;

    /** The ticks and lease rounds, which wait for a promotion in a large cluster. */
    private DeferredOutput routineWork;

    private final ShardHostPublisher hosts;
    private RedisPing ping;
    private LeadershipCheck leadership;
    private LeaderConnectivityMonitor connectivity;
    private long nextRequest = 1;
    private long lastTickNanos;
    private long lastWakeUpNanos = System.nanoTime();
    private long ticks;
    private int secondsSinceSample;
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
        this.hosts = new ShardHostPublisher(ports.transport());
    }

    @Override
    public Future<?> start() {
        frames = new DeferredOutput(vertx, PROMOTION_MILLIS);
        logOutput = new DeferredOutput(vertx, RECOVERY_MILLIS);
        routineWork = new DeferredOutput(vertx, PROMOTION_MILLIS);
        ping = new RedisPing(vertx);
        leadership = new LeadershipCheck(ports, event -> routineWork.submit(() -> enqueue(event)));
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
            connectivity.observe(loop.reachableAgents(now()), loop.state().map().nodeCount(), leading);
            sampleIfDue();
        }
    }

    /**
     * Copies the cluster's status into the metrics and the trend of the last hour. That examines every node, so the
     * interval grows from one second to five with the size of the cluster.
     */
    private void sampleIfDue() {
        ClusterState state = loop.state();
        secondsSinceSample++;
        if (secondsSinceSample < MAX_SAMPLE_INTERVAL_SECONDS
                && secondsSinceSample * SAMPLED_NODES_PER_SECOND < state.nodes().size()) {
            return;
        }
        secondsSinceSample = 0;
        ClusterOverview overview = loop.overview(now());
        metrics.observe(overview, load::of);
        metrics.observeInSyncSets(state.map());
        metrics.observeBackups(
                state.maintenance().goodBackups(), loop.options().policies().backupMaxAgeMillis());
        load.observe(overview, state.history(), leading, ports.transport());
    }

    private static Moment now() {
        return new Moment(System.nanoTime(), System.currentTimeMillis());
    }

    /** Processes one event. Must be called on this verticle's context. */
    void step(ControlEvent event) {
        if (event instanceof ControlEvent.LeadershipGained gained) {
            term = gained.term();
            setLeading(true);
        } else if (event instanceof ControlEvent.LeadershipLost) {
            setLeading(false);
        }
        List<Effect> effects = loop.step(event, now());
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
            ports.states().accept(applied.outcome().state());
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
        ports.states().accept(state);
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

    /** Returns whether any command other than {@code REPORT} is in flight. May be called from any thread. */
    boolean hasCommandsInFlight() {
        return commandsInFlight.get() > 0;
    }

    ClusterOverview overview() {
        flushOutput();
        return loop.overview(now());
    }

    Optional<LiveProgress> progress() {
        flushOutput();
        return loop.progress(now());
    }

    /** Submits a request to the control loop. Must be called on this verticle's context. */
    Future<Result> submit(Request<?> request) {
        long id = nextRequest++;
        Promise<Result> result = Promise.promise();
        requests.put(id, result);
        step(new ControlEvent.Requested(id, request));
        return result.future();
    }

    @Override
    public void answer(Effect.Answer effect) {
        // Publish first, so that a client that has the response also sees the slot map that it refers to.
        flushOutput();
        Promise<Result> result = requests.remove(effect.requestId());
        if (result != null) {
            result.complete(effect.result());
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

    /** Sends a command to an agent, and reports its outcome exactly once. */
    @Override
    public void send(Effect.Send effect) {
        int increment = effect.command().command().type() == CommandType.REPORT ? 0 : 1;
        commandsInFlight.addAndGet(increment);
        long id = effect.command().id();
        LOG.debug("Command {} to {}: {}", id, effect.agent(), effect.command().command());
        ports.transport()
                .request(effect.address(), effect.command().encode(), effect.timeoutMillis())
                .onComplete(reply -> onReply(effect, reply), failure -> onFailure(effect, failure))
                .onComplete(ended -> commandsInFlight.addAndGet(-increment));
    }

    private void onReply(Effect.Send effect, byte[] body) {
        try {
            CommandReply reply = CommandReply.decode(body);
            // Do not log the text of a successful reply: it may contain the node's configuration, including password
            // hashes.
            String reason = reply.result() == CommandReply.Result.DONE ? "" : reply.text();
            LOG.debug("Command {} to {}: {} {}", reply.commandId(), effect.agent(), reply.result(), reason);
            step(new ControlEvent.ReplyReceived(reply));
        } catch (MalformedEncodingException e) {
            LOG.error("Agent {} sent a malformed reply to {}", effect.agent(), effect.command(), e);
            step(new ControlEvent.CommandLost(effect.command().id(), true));
        }
    }

    private void onFailure(Effect.Send effect, Throwable cause) {
        boolean delivered = !RequestFailedException.isUndelivered(cause);
        CommandType type = effect.command().command().type();
        // Log the cause, because the history does not distinguish a slow agent from a broken connection. Reports and
        // probes repeat constantly, so they stay at DEBUG.
        LOG.atLevel(delivered && type != CommandType.REPORT && type != CommandType.LOOK ? Level.INFO : Level.DEBUG)
                .log("Command {} to {} got no reply: {}", type, effect.agent(), cause.getMessage());
        step(new ControlEvent.CommandLost(effect.command().id(), delivered));
    }

    /** Finds out which server, if any, responds at a node's address. */
    @Override
    public void probe(Effect.Probe effect) {
        Node node = effect.node();
        RedisPing timed = ping.withConnectTimeout(effect.connectMillis());
        Future<Presence> presence = node.isStandalone()
                ? timed.probeStandalone(node.host(), node.port())
                : timed.probe(node.host(), node.port(), node.id());
        presence.otherwise(Presence.NO_REPLY).onSuccess(found -> {
            step(new ControlEvent.NodeProbed(node.id(), found, ""));
            boolean identified = found == Presence.EXPECTED_NODE;
            // A standalone server has no ID. Its run ID shows the control loop whether it is still the same process.
            if (identified || (found == Presence.UNIDENTIFIED && node.isStandalone())) {
                ping.runId(node.host(), node.port()).onSuccess(runId -> {
                    if (identified || !runId.isEmpty()) {
                        step(new ControlEvent.NodeProbed(node.id(), Presence.EXPECTED_NODE, runId));
                    }
                });
            }
        });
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
        Result stopping = new Result.Refused(
                RefusalCode.OUTCOME_UNKNOWN,
                "this coordinator is stopping; check the status before repeating the request");
        requests.values().forEach(result -> result.complete(stopping));
        requests.clear();
        return Future.succeededFuture();
    }
}
