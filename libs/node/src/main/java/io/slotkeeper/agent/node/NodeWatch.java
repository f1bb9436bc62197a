package io.slotkeeper.agent.node;

import io.slotkeeper.agent.process.NodeProcess;
import io.slotkeeper.agent.process.ProcessLiveness;
import io.slotkeeper.core.agent.ConnectFailure;
import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.agent.ProcessTracker;
import io.slotkeeper.core.detect.ProcessEvidence;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Probes the node and keeps its last reported state. A {@link ProcessTracker} derives the state of its process.
 *
 * <p>Runs on the agent's event loop.
 */
public final class NodeWatch implements ReconnectingConnection.Listener, WatchedNode {
    private static final Logger LOG = LoggerFactory.getLogger(NodeWatch.class);

    /** The time to serialize or restore the largest value that Redis accepts, on a busy machine. */
    public static final long LARGEST_VALUE_MILLIS = 60_000;

    /** Receives the watch's events on the agent's event loop. */
    public interface Listener {
        /** Called when the node's state may have changed. */
        void onStateRead();

        /** Called when a connection to the node has been established. */
        void onNodeConnected();

        /** Called with the round-trip time of each answered probe. */
        void onProbeAnswered(long nanos);

        /** Returns whether the node, if it is a primary, has a lease and is not being switched over. */
        boolean isConfirmedPrimary();

        /** Returns whether an expired lease timer has paused the node's writes. */
        boolean hasTimerExpired();
    }

    private final NodeOptions options;
    private final AgentTiming timing;
    private final ReconnectingConnection connection;
    private final NodeSettings settings;
    private final ServerMode mode;
    private final ProbeSchedule schedule;
    private final SyncGuardKeeper syncGuard;
    private final ShutdownFence shutdown;
    private final NodeProcess osProcess;
    private final ProcessExitWatch exitWatch;
    private final ServerPort port;
    private final Listener listener;
    private final ProcessTracker tracker;
    private final ProblemLog problems;
    private NodeProbe probe;

    private Optional<ReportedNodeState> nodeState = Optional.empty();

    private long silenceAllowedUntil = System.nanoTime();
    /** Whether the node has answered any probe on this connection. */
    private boolean answered;
    /** Whether the node has answered a complete probe on this connection, so that its process is identified. */
    private boolean identified;
    /** Whether the last probe was answered completely, so that the view is current. */
    private boolean viewFresh;

    public NodeWatch(Vertx vertx, NodeOptions options, NodeSettings settings, ServerMode mode, Listener listener) {
        this.options = options;
        this.timing = options.timing();
        this.listener = listener;
        this.tracker = new ProcessTracker(
                new Host(), timing.heartbeat().toNanos(), timing.hangAfter().toNanos(), System.nanoTime());
        this.problems = new ProblemLog(vertx, options.redis());
        this.settings = settings;
        this.mode = mode;
        this.schedule = new ProbeSchedule(vertx, timing, this::tick);
        this.syncGuard = new SyncGuardKeeper(this, options.redis(), mode::fence, listener, settings::isManaged);
        this.osProcess = new NodeProcess(vertx, timing.hangAfter(), timing.busyAfter(), this::onExitAlarm);
        this.shutdown = new ShutdownFence(this, settings, mode::fence, osProcess, this::server);
        this.exitWatch = new ProcessExitWatch(vertx, shutdown::checkLiveness, this::onProcessExit);
        this.port = new ServerPort(options.redis(), options.announced());
        this.connection = new ReconnectingConnection(vertx, options.redis(), options, this);
    }

    /** Starts connecting to the node, and retries indefinitely. */
    public void start() {
        probe = new NodeProbe(settings, mode.newProbe());
        tracker.start(System.nanoTime());
        connection.open();
    }

    /** Closes the connection. */
    public Future<Void> stop() {
        osProcess.close();
        return connection.close();
    }

    @Override
    public NodeState state() {
        return tracker.state(problems.problem(), nodeState, System.nanoTime());
    }

    /**
     * Allows the node to be silent for the given time because it runs a long command. Until then it counts as busy
     * rather than hung, unless its process is stuck.
     */
    public void allowSilence(long millis) {
        silenceAllowedUntil = System.nanoTime() + millis * 1_000_000;
    }

    /** Ends the period started by {@link #allowSilence}. */
    public void endAllowedSilence() {
        silenceAllowedUntil = System.nanoTime();
    }

    @Override
    public boolean isViewFresh() {
        return viewFresh;
    }

    @Override
    public boolean isValkeyWith(Capability capability) {
        return probe.isValkeyWith(capability);
    }

    @Override
    public Optional<ClusterNodesReply> clusterNodes() {
        return probe.nodes();
    }

    /**
     * Sends the periodic probe.
     *
     * @return a future that completes when the probe is answered, or immediately if no probe can be sent or an earlier
     *     one is still pending
     */
    public Future<Void> tick() {
        long now = System.nanoTime();
        tracker.onTick(now);
        if (!tracker.isConnected()) {
            watchProcess(now);
            listener.onStateRead();
            return Future.succeededFuture();
        }
        if (tracker.isProbePending()) {
            exitWatch.checkProcess(now);
            if (tracker.tryDropConnection(now)) {
                connection.replace();
            }
            watchProcess(now);
            return Future.succeededFuture();
        }
        if (problems.problem() != NodeProblem.NONE && !schedule.isRetryDue(now)) {
            return Future.succeededFuture();
        }
        Future<Void> done = identified && problems.problem() == NodeProblem.NONE
                ? sendProbe(schedule.depth(now))
                : sendInitialProbe();
        exitWatch.checkUnlessAnswered(done);
        // Ignore the failure: onDisconnected() handles a lost connection, and the next heartbeat reports it.
        return done.otherwiseEmpty();
    }

    /** Takes the place of a {@link #tick} and returns true, unless the node needs attention. */
    public boolean tryOmitProbe() {
        boolean calm = viewFresh
                && tracker.isConnected()
                && !tracker.isProbePending()
                && problems.problem() == NodeProblem.NONE;
        if (calm) {
            tracker.onTick(System.nanoTime());
        }
        return calm;
    }

    @Override
    public Future<Void> refresh() {
        return sendProbe(NodeProbe.Depth.FULL);
    }

    @Override
    public Future<List<NodeReply>> runAndRefresh(List<RedisRequest> commands) {
        Future<List<NodeReply>> done = connection.run(commands);
        return refresh().compose(read -> done);
    }

    /** Returns whether the probe was answered completely. Ignores a probe that was sent before a change of mode. */
    private boolean processReplies(NodeProbe sender, List<NodeReply> probeReplies) {
        if (!sender.equals(probe)) {
            return false;
        }
        ProbeOutcome outcome = probe.read(probeReplies);
        if (mode.trySwitch(outcome.problem())) {
            probe = new NodeProbe(settings, mode.newProbe());
            nodeState = Optional.empty();
            identify();
            return false;
        }
        boolean busy = probeReplies.stream().anyMatch(reply -> reply.isError("BUSY"));
        tracker.onAnswer(outcome.process(), busy);
        if (outcome.process() == ProcessState.LOADING) {
            schedule.scheduleEarlyProbe();
        }
        viewFresh = outcome.complete();
        answered = true;
        if (busy) {
            watchProcess(System.nanoTime());
        } else {
            osProcess.onReply();
        }
        if (outcome.complete()) {
            syncGuard.guardNewProcess(probe);
            schedule.onView(nodeState, probe.nodeState());
            nodeState = probe.nodeState();
        }
        problems.onProblem(outcome.problem());
        listener.onStateRead();
        // Run this after the listener, which restores a fence that was lifted manually.
        if (outcome.complete() && probe.mayKeepSyncGuard()) {
            // A replica of a group waits for its full sync until the agent has seen the request.
            nodeState
                    .filter(fresh -> probe.isFull(probeReplies) || (fresh.isStandalone() && probe.isSyncRequested()))
                    .ifPresent(fresh -> syncGuard.onView(fresh, probe));
        }
        return outcome.complete();
    }

    @Override
    public Future<List<NodeReply>> run(List<RedisRequest> requests) {
        return connection.run(requests);
    }

    @Override
    public void onConnected() {
        listener.onNodeConnected();
        exitWatch.onConnected();
        tracker.onConnected();
        problems.onConnected();
        answered = false;
        identify();
        // This follows the login, which identify() sends. If the connection breaks, onDisconnected() handles that.
        connection
                .pipeline()
                .ifPresent(open -> open.run(ServerPort.CLIENT_INFO)
                        .onSuccess(reply -> port.onConnected(open.localAddress(), open.remoteAddress(), reply)));
    }

    private void identify() {
        identified = false;
        viewFresh = false;
        probe.onNewConnection();
        // If the connection breaks, onDisconnected() handles that.
        sendInitialProbe().onSuccess(done -> LOG.debug("The node at {} is responding", options.redis()));
    }

    @Override
    public boolean isKnownDead() {
        return tracker.isGone(System.nanoTime());
    }

    @Override
    public void onDisconnected() {
        exitWatch.onDisconnected();
        long now = System.nanoTime();
        tracker.onDisconnected(now);
        if (!answered && nodeState.isEmpty()) {
            problems.onProblem(NodeProblem.NOT_REDIS);
        }
        if (tracker.isGone(now)) {
            listener.onStateRead();
        }
        LOG.debug("The connection to the node at {} broke", options.redis());
    }

    @Override
    public void onConnectFailed(ConnectFailure failure, Throwable cause) {
        tracker.onConnectFailed(failure, System.nanoTime());

        // A server that has already proved to be Redis may also reject a connection, for example when it has too many
        // clients.
        if (failure == ConnectFailure.GARBAGE && nodeState.isEmpty()) {
            problems.onProblem(NodeProblem.NOT_REDIS);
        }
        listener.onStateRead();
        problems.onConnectFailed(failure, cause);
    }

    private Future<Void> sendInitialProbe() {
        List<RedisRequest> requests = new ArrayList<>();
        NodeRequests.login(options.credentials()).ifPresent(requests::add);
        int skip = requests.size();
        requests.addAll(probe.requests(NodeProbe.Depth.CONNECT));
        NodeProbe sender = probe;
        return runTimed(requests).map(replies -> {
            identified = processReplies(sender, replies.subList(skip, replies.size()));
            probe.processInfo().ifPresent(osProcess::identify);
            nodeState.filter(fresh -> identified).map(ReportedNodeState::runId).ifPresent(exitWatch::onIdentified);
            return null;
        });
    }

    private Future<Void> sendProbe(NodeProbe.Depth depth) {
        NodeProbe sender = probe;
        return runTimed(probe.requests(depth)).compose(replies -> {
            processReplies(sender, replies);
            return depth == NodeProbe.Depth.LIGHT && probe.isStale()
                    ? sendProbe(NodeProbe.Depth.FULL)
                    : Future.succeededFuture();
        });
    }

    private Future<List<NodeReply>> runTimed(List<RedisRequest> requests) {
        long start = System.nanoTime();
        if (requests.size() > probe.requests(NodeProbe.Depth.LIGHT).size()) {
            schedule.onFullProbe(start);
        }
        if (!connection.isOpen()) {
            return connection.run(requests);
        }
        tracker.onProbeSent(start);
        return connection.run(requests).onComplete(result -> {
            tracker.onProbeEnded();
            if (result.succeeded()) {
                listener.onProbeAnswered(System.nanoTime() - start);
            }
        });
    }

    private void watchProcess(long now) {
        if (tracker.silentNanos(now) > timing.hangAfter().toNanos() / 4) {
            osProcess.sampleState();
        }
    }

    /** Returns the agent's handle on the node's operating system process. */
    public NodeProcess process() {
        return osProcess;
    }

    /** Returns the process details that the server reported; empty before its first reply. */
    public Optional<ServerProcess> server() {
        return probe.process();
    }

    /** Returns the facts that belong to the last reported state; empty before the first one. */
    public Optional<ReplicationFacts> replicationFacts() {
        return nodeState.map(known -> probe.replicationFacts());
    }

    /** Returns {@link ReplicationFacts#applyErrors}, more cheaply. */
    public int applyErrors() {
        return probe.applyErrors();
    }

    /** Returns the count of {@link TimerRequests#expiredIn} at the last probe. */
    public long expiredTimers() {
        return probe.expiredTimers();
    }

    private void onExitAlarm(NodeProcess.LivenessCheck check) {
        exitWatch.onCheckResult(check);
    }

    private void onProcessExit(ProcessLiveness liveness) {
        if (liveness == ProcessLiveness.EXITED) {
            connection.onProcessExited();
        } else {
            tracker.checkEvidence(System.nanoTime());
            listener.onStateRead();
        }
    }

    private final class Host implements ProcessTracker.Host {
        @Override
        public boolean isExiting(long now) {
            return exitWatch.isExiting(now);
        }

        @Override
        public ProcessEvidence checkEvidence(ConnectFailure lastFailure) {
            return osProcess.checkEvidence(() -> port.check(lastFailure));
        }

        @Override
        public ProcessState classifySilence(long silentNanos, boolean inScript, long now) {
            boolean silenceAllowed = now - silenceAllowedUntil < 0
                    || (silentNanos < LARGEST_VALUE_MILLIS * 1_000_000 && probe.isImporting());
            return osProcess.classifySilence(silentNanos, inScript, silenceAllowed);
        }

        @Override
        public long frozenNanos() {
            return osProcess.frozenNanos();
        }
    }
}
