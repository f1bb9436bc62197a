package io.slotkeeper.agent.node;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.AgentTiming;
import io.slotkeeper.agent.process.Life;
import io.slotkeeper.agent.process.NodeProcess;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.ProcessState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows the state of the node's process and what the node last said.
 *
 * <pre>
 * event                                              process
 * connection refused                                 GONE
 * connection breaks, or fails otherwise              UNKNOWN
 * the process is seen ending, or saves its RDB
 * before it exits                                    GONE
 * the process is seen to have ended                  as if the connection broke
 * probe answered                                     UP, or LOADING when the node says so
 * a probe or a handshake is open for hang-after      SILENT, BUSY or HUNG, as the process looks
 * all probes get -BUSY for hang-after                the same
 * </pre>
 *
 * <p>All on the agent's event loop.
 */
public final class NodeWatch implements NodeConnection.Listener, WatchedNode {
    private static final Logger LOG = LoggerFactory.getLogger(NodeWatch.class);
    private static final long FULL_PROBE_NANOS = 1_000_000_000;
    /** A connection that says nothing for so many hang-after times is replaced: the network may have forgotten it. */
    private static final int REPLACE_AFTER_HANGS = 15;
    /** To write out or restore the largest value that Redis takes, on a machine that has other things to do. */
    public static final long LONGEST_VALUE_MILLIS = 60_000;

    /** An agent that misses so many heartbeats was not run. */
    private static final int STANDSTILL_HEARTBEATS = 5;

    /** Hears of what happens; on the agent's event loop. */
    public interface Listener {
        /** The state may have changed. */
        void stateRead();

        /** A connection was made. */
        void connected();

        /** A probe was answered. */
        void probeAnswered(long nanos);
    }

    private final Vertx vertx;
    private final AgentOptions options;
    private final AgentTiming timing;
    private final NodeConnection connection;
    private final NodeProbe probe;
    private final SyncGuardKeeper syncGuard;
    private final ShutdownFence shutdown;
    private final NodeProcess osProcess;
    private final EndWatch end;
    private final Listener listener;
    private final Deque<Long> openProbes = new ArrayDeque<>();
    private final Silence silence;
    private final ProblemLog problems;
    private ProcessState process = ProcessState.UNKNOWN;

    private Optional<NodeView> view = Optional.empty();
    private Optional<Long> brokenAt = Optional.empty();

    /** When the probe was sent that has ended last. */
    private long lastAskedAt;

    private long fullProbeAt;
    /** When an empty node's view of the cluster last changed: it joins, and more follows, of which the light probe shows nothing. */
    private long unsettledAt = System.nanoTime();

    private long nextLook = -1;
    private long excusedUntil = System.nanoTime();
    /** On this connection something was answered. */
    private boolean answered;
    /** On this connection everything was answered, so that the process is known. */
    private boolean greeted;
    /** The last answer said all, so the view is of then. */
    private boolean complete;

    public NodeWatch(
            Vertx vertx,
            AgentOptions options,
            NodeSettings settings,
            TopologyProbe topology,
            Supplier<List<Request>> fence,
            Listener listener) {
        this.vertx = vertx;
        this.options = options;
        this.timing = options.timing();
        this.listener = listener;
        this.silence = new Silence(STANDSTILL_HEARTBEATS * timing.heartbeat().toNanos(), System.nanoTime());
        this.problems = new ProblemLog(vertx, options.redis());
        this.probe = new NodeProbe(settings, topology);
        this.syncGuard = new SyncGuardKeeper(this, options.redis());
        this.osProcess = new NodeProcess(vertx, options.timing(), this::alarmed);
        this.shutdown = new ShutdownFence(this, settings, fence, osProcess, probe::process);
        this.end = new EndWatch(vertx, shutdown::life, this::died);
        this.connection = new NodeConnection(vertx, options.redis(), options.tls(), timing, this);
    }

    /** Starts connecting; tries again for ever. */
    public void start() {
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
        if (end.isEnding(now)) {
            long down = Math.max(silent, end.nanosSinceLook(now));
            return new NodeState(ProcessState.GONE, Math.max(1, down / 1000), silent / 1000, problems.problem(), view);
        }
        boolean hangs = silent >= timing.hangAfter().toNanos();
        return new NodeState(
                hangs ? judge(silent, now) : process,
                brokenAt.map(at -> Math.max(1, (now - at) / 1000)).orElse(0L),
                silent / 1000,
                problems.problem(),
                view);
    }

    private ProcessState judge(long silent, long now) {
        boolean excused = now - excusedUntil < 0 || (silent < LONGEST_VALUE_MILLIS * 1_000_000 && probe.isImporting());
        return osProcess.judge(silent, excused);
    }

    /** The node may be silent because it is told to do something long: it is busy until then, not hung, unless it is stuck. */
    public void excuse(long millis) {
        excusedUntil = System.nanoTime() + millis * 1_000_000;
    }

    /** What the node was excused for is over. */
    public void expectAnswers() {
        excusedUntil = System.nanoTime();
    }

    @Override
    public boolean isViewFresh() {
        return complete;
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
     * The regular probe.
     *
     * @return done when it is answered; done at once when there is nothing to ask or an answer is still due
     */
    public Future<Void> tick() {
        long now = System.nanoTime();
        silence.awake(now);
        if (!openProbes.isEmpty()) {
            end.look(now);
            replaceIfDead(now);
            watchProcess(now);
            return Future.succeededFuture();
        }
        if (!connection.isOpen()
                || (problems.problem() != NodeProblem.NONE
                        && now - fullProbeAt < timing.retry().toNanos())) {
            return Future.succeededFuture();
        }
        Future<Void> done = greeted && problems.problem() == NodeProblem.NONE ? ask(depth(now)) : greet();
        end.expect(done);
        // A lost connection is told by broken(); the next report says it.
        return done.otherwiseEmpty();
    }

    @Override
    public Future<Void> refresh() {
        return ask(NodeProbe.Depth.FULL);
    }

    @Override
    public Future<List<NodeReply>> runAndRead(List<Request> commands) {
        Future<List<NodeReply>> done = connection.run(commands);
        return timed(probe.requests(NodeProbe.Depth.FULL)).compose(answers -> {
            take(answers);
            return done;
        });
    }

    private ProbeOutcome take(List<NodeReply> probeReplies) {
        ProbeOutcome outcome = probe.read(probeReplies);
        process = outcome.process();
        if (process == ProcessState.LOADING) {
            lookAgainSoon();
        }
        complete = outcome.complete();
        brokenAt = Optional.empty();
        answered = true;
        if (probeReplies.stream().anyMatch(reply -> reply.isError("BUSY"))) {
            silence.putOff(lastAskedAt);
            watchProcess(System.nanoTime());
        } else {
            silence.noLongerPutOff();
            osProcess.answered();
        }
        if (outcome.complete()) {
            if (probe.claimHold()) {
                syncGuard.markUnverified().onComplete(answered -> probe.holdEnded());
            }
            Optional<Long> digest = view.map(NodeView::viewDigest);
            view = probe.view();
            if (view.filter(now -> now.keys() == 0 && !digest.equals(Optional.of(now.viewDigest())))
                    .isPresent()) {
                unsettledAt = System.nanoTime();
            }
        }
        problems.onProblem(outcome.problem());
        listener.stateRead();
        // After the listener, which sets a fence again that was lifted by hand.
        if (outcome.complete() && probe.isFull(probeReplies)) {
            view.ifPresent(fresh -> syncGuard.onView(fresh, probe.isSyncRequested()));
        }
        return outcome;
    }

    /** A node that has read its data counts at once, not with the next heartbeat. */
    private void lookAgainSoon() {
        vertx.cancelTimer(nextLook);
        nextLook = vertx.setTimer(timing.reconnect().toMillis(), due -> tick());
    }

    @Override
    public Future<List<NodeReply>> run(List<Request> requests) {
        return connection.run(requests);
    }

    @Override
    public void connected() {
        listener.connected();
        end.connected();
        silence.ended();
        problems.onConnected();
        process = ProcessState.UNKNOWN;
        answered = false;
        greeted = false;
        complete = false;
        probe.newConnection();
        // A node that breaks off is told by broken().
        greet().onSuccess(done -> LOG.debug("The node at {} answers", options.redis()));
    }

    @Override
    public boolean isKnownDead() {
        return end.isEnding(System.nanoTime());
    }

    @Override
    public void broken() {
        end.disconnected();
        silence.noLongerPutOff();
        process = ProcessState.UNKNOWN;
        if (brokenAt.isEmpty()) {
            brokenAt = Optional.of(System.nanoTime());
        }
        if (!answered && view.isEmpty()) {
            problems.onProblem(NodeProblem.NOT_REDIS);
        }
        LOG.debug("The connection to the node at {} broke", options.redis());
    }

    @Override
    public void failed(ConnectFailure failure, Throwable cause) {
        process = failure == ConnectFailure.REFUSED ? ProcessState.GONE : ProcessState.UNKNOWN;
        if (failure != ConnectFailure.NO_ANSWER && failure != ConnectFailure.OTHER) {
            silence.ended();
        }
        if (brokenAt.isEmpty()) {
            brokenAt = Optional.of(System.nanoTime());
        }

        // A server that was Redis before may refuse a connection too, for example when it has too many clients.
        if (failure == ConnectFailure.GARBAGE && view.isEmpty()) {
            problems.onProblem(NodeProblem.NOT_REDIS);
        }
        listener.stateRead();
        problems.onConnectFailed(failure, cause);
    }

    private Future<Void> greet() {
        List<Request> requests = new ArrayList<>();
        NodeRequests.login(options.credentials()).ifPresent(requests::add);
        int skip = requests.size();
        requests.addAll(probe.requests(NodeProbe.Depth.CONNECT));
        return timed(requests).map(replies -> {
            greeted = take(replies.subList(skip, replies.size())).complete();
            probe.introduction().ifPresent(osProcess::introduced);
            view.filter(fresh -> greeted).map(NodeView::runId).ifPresent(end::greeted);
            return null;
        });
    }

    private Future<Void> ask(NodeProbe.Depth depth) {
        return timed(probe.requests(depth)).compose(replies -> {
            take(replies);
            return depth == NodeProbe.Depth.LIGHT && probe.stale()
                    ? ask(NodeProbe.Depth.FULL)
                    : Future.succeededFuture();
        });
    }

    private Future<List<NodeReply>> timed(List<Request> requests) {
        long start = System.nanoTime();
        if (requests.size() > probe.requests(NodeProbe.Depth.LIGHT).size()) {
            fullProbeAt = start;
        }
        if (!connection.isOpen()) {
            return connection.run(requests);
        }
        openProbes.addLast(start);
        return connection.run(requests).onComplete(result -> {
            lastAskedAt = openProbes.removeFirst();
            if (result.succeeded()) {
                listener.probeAnswered(System.nanoTime() - start);
            }
        });
    }

    private NodeProbe.Depth depth(long now) {
        boolean full = now - fullProbeAt >= FULL_PROBE_NANOS || now - unsettledAt < FULL_PROBE_NANOS;
        return full ? NodeProbe.Depth.FULL : NodeProbe.Depth.LIGHT;
    }

    private void watchProcess(long now) {
        if (silentNanos(now) > timing.hangAfter().toNanos() / 4) {
            osProcess.watch();
        }
    }

    /** The node's process, as far as the agent sees it. */
    public NodeProcess process() {
        return osProcess;
    }

    /** What the server reported about its process; empty before it has answered. */
    public Optional<ServerProcess> server() {
        return probe.process();
    }

    private long silentNanos(long now) {
        long since = silence.since(openProbes.isEmpty() ? connection.connectingSince() : openProbes.getFirst());
        return since == 0 ? 0 : silence.nanos(since, now);
    }

    private void alarmed(NodeProcess.Look look) {
        end.seen(look);
    }

    private void died(Life life) {
        if (life == Life.ENDED) {
            connection.orphaned();
        } else {
            listener.stateRead();
        }
    }

    private void replaceIfDead(long now) {
        if (!silence.isPutOff()
                && !end.isEnding(now)
                && silentNanos(now) > REPLACE_AFTER_HANGS * timing.hangAfter().toNanos()) {
            silence.abandoned(openProbes.getFirst());
            connection.replace();
        }
    }
}
