package io.slotkeeper.agent.node;

import io.slotkeeper.agent.node.NodeProbe.ProbeOutcome;
import io.slotkeeper.agent.node.ProbeRequests.Depth;
import io.slotkeeper.agent.process.NodeProcess;
import io.slotkeeper.agent.process.ProcessLiveness;
import io.slotkeeper.agent.process.ServerLog;
import io.slotkeeper.bus.connection.Pace;
import io.slotkeeper.core.agent.ConnectFailure;
import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.agent.ProcessTracker;
import io.slotkeeper.core.detect.ProcessEvidence;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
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

    private static final long FULL_PROBE_INTERVAL_NANOS = 1_000_000_000;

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
    private final NodeSettings settings = new NodeSettings();
    private final ServerMode mode;
    private final SyncGuardKeeper syncGuard;
    private final NodeProcess osProcess;
    private final ProcessExitWatch exitWatch;
    private final ServerPort port;
    private final Listener listener;
    private final ProcessTracker tracker;
    private NodeProbe probe;

    private Optional<ReportedNodeState> nodeState = Optional.empty();

    private long silenceAllowedUntil = System.nanoTime();
    /** Whether the node has answered any probe on this connection. */
    private boolean answered;
    /** Whether the node has answered a complete probe on this connection, so that its process is identified. */
    private boolean identified;
    /** Whether the last probe was answered completely, so that the view is current. */
    private boolean viewFresh;

    private final Pace pace = Pace.current();
    private long fullProbeAt;
    /**
     * The time at which an empty node's view of the cluster last changed. Such a node is joining, and a light probe
     * would miss the changes that follow.
     */
    private long viewChangedAt = System.nanoTime();

    private long earlyProbeTimer = -1;

    private final Vertx vertx;
    private NodeProblem problem = NodeProblem.NONE;
    private Future<?> shutdownFence = Future.succeededFuture();

    /** The last connection failure that was logged; empty while connected. */
    private Optional<ConnectFailure> failure = Optional.empty();

    public NodeWatch(Vertx vertx, NodeOptions options, ServerMode mode, Listener listener) {
        this.options = options;
        this.timing = options.timing();
        this.listener = listener;
        this.tracker = new ProcessTracker(
                new Host(), timing.heartbeat().toNanos(), timing.hangAfter().toNanos(), System.nanoTime());
        this.vertx = vertx;
        this.mode = mode;

        this.syncGuard = new SyncGuardKeeper(this, options.redis(), mode, listener);
        this.exitWatch = new ProcessExitWatch(vertx, this::checkLiveness, this::onProcessExit);
        this.osProcess = new NodeProcess(vertx, timing.hangAfter(), timing.busyAfter(), exitWatch::onCheckResult);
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
        return tracker.state(problem, nodeState, System.nanoTime());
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
        return probe.topology().clusterNodes();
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
        if (problem != NodeProblem.NONE && now - fullProbeAt < timing.retry().toNanos()) {
            return Future.succeededFuture();
        }
        Future<Void> done = identified && problem == NodeProblem.NONE ? sendProbe(depth(now)) : sendInitialProbe();
        exitWatch.checkUnlessAnswered(done);
        // Ignore the failure: onDisconnected() handles a lost connection, and the next heartbeat reports it.
        return done.otherwiseEmpty();
    }

    /** Takes the place of a {@link #tick} and returns true, unless the node needs attention. */
    public boolean tryOmitProbe() {
        boolean calm = viewFresh && tracker.isConnected() && !tracker.isProbePending() && problem == NodeProblem.NONE;
        if (calm) {
            tracker.onTick(System.nanoTime());
        }
        return calm;
    }

    @Override
    public Future<Void> refresh() {
        return sendProbe(Depth.FULL);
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
            scheduleEarlyProbe();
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
            Optional<Long> digest = nodeState.map(ReportedNodeState::viewDigest);
            nodeState = probe.nodeState();
            if (nodeState
                    .filter(now -> now.keys() == 0 && !digest.equals(Optional.of(now.viewDigest())))
                    .isPresent()) {
                viewChangedAt = System.nanoTime();
            }
        }
        onProblem(outcome.problem());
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
        failure = Optional.empty();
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
            onProblem(NodeProblem.NOT_REDIS);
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
            onProblem(NodeProblem.NOT_REDIS);
        }
        listener.onStateRead();
        logConnectFailure(failure, cause);
    }

    private Future<Void> sendInitialProbe() {
        List<RedisRequest> requests = RedisRequest.afterLogin(options.credentials());
        int skip = requests.size();
        requests.addAll(probe.requests(Depth.CONNECT));
        NodeProbe sender = probe;
        return runTimed(requests).map(replies -> {
            identified = processReplies(sender, replies.subList(skip, replies.size()));
            probe.processInfo().ifPresent(osProcess::identify);
            nodeState.filter(fresh -> identified).map(ReportedNodeState::runId).ifPresent(exitWatch::onIdentified);
            return null;
        });
    }

    private Future<Void> sendProbe(Depth depth) {
        NodeProbe sender = probe;
        return runTimed(probe.requests(depth)).compose(replies -> {
            processReplies(sender, replies);
            return depth == Depth.LIGHT && probe.topology().isStale()
                    ? sendProbe(Depth.FULL)
                    : Future.succeededFuture();
        });
    }

    private Future<List<NodeReply>> runTimed(List<RedisRequest> requests) {
        long start = System.nanoTime();
        if (requests.size() > probe.requests(Depth.LIGHT).size()) {
            fullProbeAt = start;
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

    /** Adds the replication facts that belong to the last reported state. A given priority replaces the server's {@code replica-priority}. */
    public NodeCondition addReplication(NodeCondition condition, OptionalInt priority) {
        return probe.addReplication(condition, priority);
    }

    /** Returns the host and port of a replica's primary, separated by a space. */
    public Optional<String> primaryAddress() {
        return nodeState.flatMap(known -> probe.primaryAddress());
    }

    public NodeSettings settings() {
        return settings;
    }

    /** Returns the number of its primary's commands that a replica has failed to apply since its last full sync. */
    public int applyErrors() {
        return probe.applyErrors();
    }

    /** Returns the count of {@link TimerRequests#expiredIn} at the last probe. */
    public long expiredTimers() {
        return probe.expiredTimers();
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

    private Depth depth(long now) {
        // Only a full probe shows that a fence was lifted, so a fenced node is never probed less often.
        boolean fenced = nodeState.filter(ReportedNodeState::fenced).isPresent();
        long interval = fenced ? FULL_PROBE_INTERVAL_NANOS : pace.lengthen(FULL_PROBE_INTERVAL_NANOS);
        boolean full = now - fullProbeAt >= interval || now - viewChangedAt < FULL_PROBE_INTERVAL_NANOS;
        return full ? Depth.FULL : Depth.LIGHT;
    }

    /** Schedules an early probe, so that the end of loading is detected without waiting for the next heartbeat. */
    private void scheduleEarlyProbe() {
        vertx.cancelTimer(earlyProbeTimer);
        earlyProbeTimer = vertx.setTimer(timing.reconnect().toMillis(), due -> tick());
    }

    private void logConnectFailure(ConnectFailure current, Throwable cause) {
        if (failure.filter(current::equals).isEmpty()) {
            failure = Optional.of(current);
            // Log after a delay, because a failover has priority.
            vertx.setTimer(
                    ReconnectingConnection.FAILOVER_MILLIS,
                    timerId -> LOG.info(
                            "The node at {} cannot be reached ({}): {}", options.redis(), current, reason(cause)));
        }
    }

    /** Returns the message of the root cause, which names the actual problem with a certificate. */
    private static String reason(Throwable cause) {
        return cause.getCause() == null ? cause.getMessage() : reason(cause.getCause());
    }

    private void onProblem(NodeProblem found) {
        if (found == problem) {
            return;
        }
        if (found == NodeProblem.NONE) {
            LOG.info("The node at {} is usable again", options.redis());
        } else {
            LOG.error("The node at {} cannot be used: {}", options.redis(), found.text());
        }
        problem = found;
    }

    /**
     * Reports a primary as down while it saves its final RDB, which can take minutes. A replica can then take over
     * immediately, and the save can finish.
     *
     * <p>The server keeps running if the save fails. A fence and {@code CLIENT KILL} are therefore queued on the agent's
     * connection before the shutdown is reported. The server reads them in the same event loop iteration as the writes that
     * have queued up meanwhile, and closes those clients before it sends any reply.
     *
     * <p>Same as {@link NodeProcess#checkLiveness}, except that a managed process that is shutting down is fenced and counts as
     * {@link ProcessLiveness#EXITING}. Never fails.
     */
    private Future<ProcessLiveness> checkLiveness(String runId) {
        return osProcess
                .checkLiveness(runId)
                .compose(liveness -> liveness == ProcessLiveness.RUNNING && settings.isManaged()
                        ? isShuttingDown(runId)
                                .map(shuttingDown -> shuttingDown && queueFence()
                                        ? ProcessLiveness.EXITING
                                        : ProcessLiveness.RUNNING)
                        : Future.succeededFuture(liveness));
    }

    private Future<Boolean> isShuttingDown(String runId) {
        return server().map(known -> osProcess.inspect(
                        runId, files -> ServerLog.isSavingFinalRdb(files, known.directory(), known.logFile())))
                .orElse(Future.succeededFuture(false))
                .otherwise(false);
    }

    /** Queues the fence if necessary, and returns whether the commands are pending on the connection. */
    private boolean queueFence() {
        if (shutdownFence.isComplete()) {
            LOG.info("The node is saving its RDB before it exits; reporting it as down from now on");
            List<RedisRequest> commands = new ArrayList<>(mode.fence());
            commands.add(TimerRequests.DISCONNECT_CLIENTS);
            shutdownFence = run(commands);
        }
        return !shutdownFence.isComplete();
    }
}
