package io.slotkeeper.agent.node;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.AgentTiming;
import io.slotkeeper.agent.process.NodeProcess;
import io.slotkeeper.agent.process.ProcessLiveness;
import io.slotkeeper.core.protocol.ContactLoss;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Probes the node and tracks its process state and its last reported state.
 *
 * <pre>
 * event                                                        process state
 * there is no connection                                       see {@link Disconnection}
 * the process is exiting, or is saving its RDB before exit     GONE
 * the process has exited                                       same as for a broken connection
 * a probe is answered                                          UP, or LOADING if the node replies with -LOADING
 * a probe or handshake is unanswered for hang-after            SILENT, BUSY or HUNG, depending on the OS process
 * all probes get -BUSY for hang-after                          SILENT, BUSY or HUNG, depending on the OS process
 * </pre>
 *
 * <p>Runs on the agent's event loop.
 */
public final class NodeWatch implements NodeConnection.Listener, WatchedNode {
    private static final Logger LOG = LoggerFactory.getLogger(NodeWatch.class);
    /** A connection that is silent for this many times {@code hang-after} may have been dropped, and is replaced. */
    private static final int REPLACE_AFTER_HANGS = 15;
    /** The time to serialize or restore the largest value that Redis accepts, on a busy machine. */
    public static final long LARGEST_VALUE_MILLIS = 60_000;

    /** An agent that misses this many heartbeats counts as having been stalled. */
    private static final int STALL_HEARTBEATS = 5;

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
    }

    private final AgentOptions options;
    private final AgentTiming timing;
    private final NodeConnection connection;
    private final NodeSettings settings;
    private final ServerMode mode;
    private final ProbeSchedule schedule;
    private final SyncGuardKeeper syncGuard;
    private final ShutdownFence shutdown;
    private final NodeProcess osProcess;
    private final ProcessExitWatch exitWatch;
    private final ServerPort port;
    private final Listener listener;
    private final Deque<Long> pendingProbes = new ArrayDeque<>();
    private final SilenceTracker silence;
    private final ProblemLog problems;
    private NodeProbe probe;
    private ProcessState process = ProcessState.UNKNOWN;

    private Optional<ReportedNodeState> nodeState = Optional.empty();
    private Optional<Disconnection> disconnection = Optional.empty();

    /** Since when the process has been gone without interruption, by either kind of evidence. */
    private OptionalLong goneSinceNanos = OptionalLong.empty();

    /** The time at which the most recently completed probe was sent. */
    private long lastProbeSentAt;

    private long silenceAllowedUntil = System.nanoTime();
    /** Whether the node has answered any probe on this connection. */
    private boolean answered;
    /** Whether the node has answered a complete probe on this connection, so that its process is identified. */
    private boolean identified;
    /** Whether the last probe was answered completely, so that the view is current. */
    private boolean viewFresh;

    public NodeWatch(Vertx vertx, AgentOptions options, NodeSettings settings, ServerMode mode, Listener listener) {
        this.options = options;
        this.timing = options.timing();
        this.listener = listener;
        this.silence = new SilenceTracker(STALL_HEARTBEATS * timing.heartbeat().toNanos(), System.nanoTime());
        this.problems = new ProblemLog(vertx, options.redis());
        this.settings = settings;
        this.mode = mode;
        this.schedule = new ProbeSchedule(vertx, timing, this::tick);
        this.syncGuard = new SyncGuardKeeper(
                this, options.redis(), mode::fence, listener::isConfirmedPrimary, settings::isManaged);
        this.osProcess = new NodeProcess(vertx, options.timing(), this::onExitAlarm);
        this.shutdown = new ShutdownFence(this, settings, mode::fence, osProcess, this::server);
        this.exitWatch = new ProcessExitWatch(vertx, shutdown::checkLiveness, this::onProcessExit);
        this.port = new ServerPort(options.redis(), options.announced());
        this.connection = new NodeConnection(vertx, options.redis(), options.tls(), timing, this);
    }

    /** Starts connecting to the node, and retries indefinitely. */
    public void start() {
        probe = new NodeProbe(settings, mode.newProbe());
        disconnection = Optional.of(new Disconnection(System.nanoTime()));
        connection.open();
    }

    /** Closes the connection. */
    public Future<Void> stop() {
        osProcess.close();
        return connection.close();
    }

    @Override
    public NodeState state() {
        long now = System.nanoTime();
        long silent = silentNanos(now);
        if (isGone(now)) {
            return state(ProcessState.GONE, Math.max(1000, now - goneSinceNanos.orElse(now)), silent, ContactLoss.NONE);
        }
        if (isDisconnected(Disconnection.Status.REFUSING)) {
            return state(ProcessState.UNKNOWN, 0, silent, ContactLoss.REFUSED);
        }
        long hangNanos = timing.hangAfter().toNanos();
        ProcessState current = silent >= hangNanos ? classifySilence(silent, now) : process;
        // Report the loss early, so that the probes of other hosts are in when the node counts as silent.
        boolean noReply = silent >= hangNanos / 2 && !silence.isBusy();
        return state(
                current,
                current == ProcessState.HUNG ? osProcess.frozenNanos() : 0,
                silent,
                noReply ? ContactLoss.NO_REPLY : ContactLoss.NONE);
    }

    private NodeState state(ProcessState current, long downNanos, long silentNanos, ContactLoss loss) {
        return new NodeState(current, downNanos / 1000, silentNanos / 1000, problems.problem(), nodeState, loss);
    }

    private boolean isGone(long now) {
        return exitWatch.isExiting(now) || isDisconnected(Disconnection.Status.GONE);
    }

    private boolean isDisconnected(Disconnection.Status status) {
        return disconnection.isPresent() && disconnection.get().status() == status;
    }

    /** Checks the process and its port if there is no connection. */
    private void checkEvidence(long now) {
        disconnection.ifPresent(current -> {
            current.onEvidence(osProcess.checkEvidence(() -> port.check(current.lastFailure())), now);
            if (current.status() != Disconnection.Status.SILENT) {
                silence.onSilenceEnded();
            }
        });
        goneSinceNanos = isGone(now) ? OptionalLong.of(goneSinceNanos.orElse(now)) : OptionalLong.empty();
    }

    private ProcessState classifySilence(long silent, long now) {
        boolean silenceAllowed =
                now - silenceAllowedUntil < 0 || (silent < LARGEST_VALUE_MILLIS * 1_000_000 && probe.isImporting());
        return osProcess.classifySilence(silent, silenceAllowed);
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
    public boolean announcesAfterTransaction() {
        return probe.announcesAfterTransaction();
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
        silence.markRunning(now);
        checkEvidence(now);
        if (disconnection.isPresent()) {
            watchProcess(now);
            listener.onStateRead();
            return Future.succeededFuture();
        }
        if (!pendingProbes.isEmpty()) {
            exitWatch.checkProcess(now);
            replaceIfDead(now);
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

    @Override
    public Future<Void> refresh() {
        return sendProbe(NodeProbe.Depth.FULL);
    }

    @Override
    public Future<List<NodeReply>> runAndRefresh(List<Request> commands) {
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
        process = outcome.process();
        if (process == ProcessState.LOADING) {
            schedule.scheduleEarlyProbe();
        }
        viewFresh = outcome.complete();
        answered = true;
        if (probeReplies.stream().anyMatch(reply -> reply.isError("BUSY"))) {
            silence.onBusyReply(lastProbeSentAt);
            watchProcess(System.nanoTime());
        } else {
            silence.clearBusy();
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
    public Future<List<NodeReply>> run(List<Request> requests) {
        return connection.run(requests);
    }

    @Override
    public void onConnected() {
        listener.onNodeConnected();
        exitWatch.onConnected();
        silence.onSilenceEnded();
        problems.onConnected();
        process = ProcessState.UNKNOWN;
        answered = false;
        disconnection = Optional.empty();
        goneSinceNanos = OptionalLong.empty();
        identify();
        // This follows the login, which identify() sends. If the connection breaks, onDisconnected() handles that.
        connection.pipeline().ifPresent(open -> open.run(ServerPort.CLIENT_INFO)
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
        return isGone(System.nanoTime());
    }

    @Override
    public void onDisconnected() {
        exitWatch.onDisconnected();
        silence.clearBusy();
        process = ProcessState.UNKNOWN;
        long now = System.nanoTime();
        disconnection = Optional.of(new Disconnection(now));
        checkEvidence(now);
        if (!answered && nodeState.isEmpty()) {
            problems.onProblem(NodeProblem.NOT_REDIS);
        }
        if (isGone(now)) {
            listener.onStateRead();
        }
        LOG.debug("The connection to the node at {} broke", options.redis());
    }

    @Override
    public void onConnectFailed(ConnectFailure failure, Throwable cause) {
        disconnection.orElseThrow().onConnectFailed(failure);
        checkEvidence(System.nanoTime());

        // A server that has already proved to be Redis may also reject a connection, for example when it has too many
        // clients.
        if (failure == ConnectFailure.GARBAGE && nodeState.isEmpty()) {
            problems.onProblem(NodeProblem.NOT_REDIS);
        }
        listener.onStateRead();
        problems.onConnectFailed(failure, cause);
    }

    private Future<Void> sendInitialProbe() {
        List<Request> requests = new ArrayList<>();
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

    private Future<List<NodeReply>> runTimed(List<Request> requests) {
        long start = System.nanoTime();
        if (requests.size() > probe.requests(NodeProbe.Depth.LIGHT).size()) {
            schedule.onFullProbe(start);
        }
        if (!connection.isOpen()) {
            return connection.run(requests);
        }
        pendingProbes.addLast(start);
        return connection.run(requests).onComplete(result -> {
            lastProbeSentAt = pendingProbes.removeFirst();
            if (result.succeeded()) {
                listener.onProbeAnswered(System.nanoTime() - start);
            }
        });
    }

    private void watchProcess(long now) {
        if (silentNanos(now) > timing.hangAfter().toNanos() / 4) {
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

    private long silentNanos(long now) {
        if (isDisconnected(Disconnection.Status.GONE) || isDisconnected(Disconnection.Status.REJECTING)) {
            return 0;
        }
        long since = silence.silentSince(disconnection
                .map(Disconnection::sinceNanos)
                .orElseGet(() -> pendingProbes.isEmpty() ? 0 : pendingProbes.getFirst()));
        return since == 0 ? 0 : silence.measureNanos(since, now);
    }

    private void onExitAlarm(NodeProcess.LivenessCheck check) {
        exitWatch.onCheckResult(check);
    }

    private void onProcessExit(ProcessLiveness liveness) {
        if (liveness == ProcessLiveness.EXITED) {
            connection.onProcessExited();
        } else {
            checkEvidence(System.nanoTime());
            listener.onStateRead();
        }
    }

    private void replaceIfDead(long now) {
        if (!silence.isBusy()
                && !exitWatch.isExiting(now)
                && silentNanos(now) > REPLACE_AFTER_HANGS * timing.hangAfter().toNanos()) {
            silence.onConnectionDropped(pendingProbes.getFirst());
            connection.replace();
        }
    }
}
