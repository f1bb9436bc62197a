package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.agent.ConnectFailure;
import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.agent.ProcessTracker;
import io.slotkeeper.core.detect.ProcessEvidence;
import io.slotkeeper.core.protocol.ContactLoss;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * An agent's connection to its simulated server, and its view of the server's host. The product's {@link ProcessTracker}
 * draws the conclusions. A request takes no time, unless the server hangs or is hidden.
 */
final class FakeNodeConnection implements ProcessTracker.Host {
    private static final long POLL_MICROS = 5000;
    private static final long BUSY_AFTER_NANOS = 30_000_000_000L;

    /** A request to the server. {@code onReply} receives whether it was executed. */
    private record Request(int connection, Runnable effect, Consumer<Boolean> onReply) {}

    private final FakeCluster cluster;
    private final FakeAgent agent;
    private final ProcessTracker tracker;
    private final Deque<Request> pending = new ArrayDeque<>();
    private Optional<ReportedNodeState> view = Optional.empty();
    private boolean viewFresh;
    private long expiredTimers;
    /** The process at the other end of the connection. */
    private String runId = "";

    private int connections;
    private int resumes;
    private long stoppedSinceNanos;

    FakeNodeConnection(FakeCluster cluster, FakeAgent agent) {
        this.cluster = cluster;
        this.agent = agent;
        this.tracker = new ProcessTracker(
                this,
                FakeAgent.HEARTBEAT_MILLIS * 1_000_000,
                FakeAgent.HANG_AFTER_MILLIS * 1_000_000,
                agent.clockNanos());
        tracker.start(agent.clockNanos());
    }

    /** Sends the periodic probe, and returns whether the agent has learned something: an answer, or a failed connection. */
    boolean probe() {
        long now = agent.clockNanos();
        tracker.onTick(now);
        if (!connect(now)) {
            return true;
        }
        FakeNode node = agent.node();
        if (node.resumes != resumes && tracker.isProbePending()) {
            // The server has answered between two periods of silence.
            tracker.onProbeEnded();
        }
        resumes = node.resumes;
        if (!tracker.isProbePending()) {
            tracker.onProbeSent(now);
            stoppedSinceNanos = now;
        }
        if (!node.stopped) {
            stoppedSinceNanos = now;
        }
        if (cluster.redis().isInScript(node)) {
            tracker.onProbeEnded();
            tracker.onAnswer(ProcessState.UP, true);
        }
        if (isSilent()) {
            return false;
        }
        tracker.onProbeEnded();
        tracker.onAnswer(ProcessState.UP, false);
        view = Optional.of(cluster.redis().nodeState(node));
        viewFresh = true;
        expiredTimers = node.expiredTimers;
        return true;
    }

    private boolean connect(long now) {
        if (isOpen()) {
            return true;
        }
        if (tracker.isConnected()) {
            if (tracker.isProbePending()) {
                tracker.onProbeEnded();
            }
            tracker.onDisconnected(now);
        }
        if (refusesConnections()) {
            tracker.onConnectFailed(ConnectFailure.REFUSED, now);
            return false;
        }
        tracker.onConnected();
        connections++;
        runId = agent.node().runId;
        viewFresh = false;
        return true;
    }

    /** Returns whether the connection leads to the running process. A real agent notices at once when it does not. */
    boolean isOpen() {
        return tracker.isConnected()
                && !refusesConnections()
                && agent.node().runId.equals(runId);
    }

    private boolean refusesConnections() {
        return !agent.node().up || agent.contactLoss() == ContactLoss.REFUSED;
    }

    boolean isSilent() {
        return agent.node().hung || agent.contactLoss() == ContactLoss.NO_REPLY;
    }

    /** Sends a request. A server that is silent executes its pending requests in order when it resumes. */
    void send(Runnable effect, Consumer<Boolean> onReply) {
        pending.addLast(new Request(connections, effect, onReply));
        if (pending.size() == 1) {
            deliver();
        }
    }

    /** Lets a server that has resumed execute its pending requests, which precede any later command. */
    void flush() {
        if (!pending.isEmpty() && !isSilent()) {
            deliver();
        }
    }

    private void deliver() {
        boolean open = isOpen();
        if (open && isSilent()) {
            cluster.time().after(POLL_MICROS, this::deliver);
            return;
        }
        List<Request> requests = List.copyOf(pending);
        pending.clear();
        Predicate<Request> arrives = request -> open && request.connection == connections;
        requests.stream().filter(arrives).forEach(request -> request.effect.run());
        for (Request request : requests) {
            boolean executed = arrives.test(request);
            agent.process().run(() -> request.onReply.accept(executed));
        }
    }

    NodeState state(NodeProblem problem) {
        return tracker.state(problem, view, agent.clockNanos());
    }

    long expiredTimers() {
        return expiredTimers;
    }

    boolean isViewFresh() {
        return viewFresh;
    }

    Optional<ReportedNodeState> freshView() {
        return view.filter(known -> viewFresh);
    }

    @Override
    public boolean isExiting(long now) {
        return false;
    }

    @Override
    public ProcessEvidence checkEvidence(ConnectFailure lastFailure) {
        if (agent.contactLoss() == ContactLoss.REFUSED) {
            return ProcessEvidence.NONE;
        }
        return agent.node().up ? ProcessEvidence.ALIVE : ProcessEvidence.EXITED;
    }

    @Override
    public ProcessState classifySilence(long silentNanos, boolean inScript, long now) {
        FakeNode node = agent.node();
        if (agent.contactLoss() == ContactLoss.NO_REPLY
                || (node.hung && node.stopped)
                || (inScript && silentNanos >= BUSY_AFTER_NANOS)) {
            return ProcessState.HUNG;
        }
        return node.cpuWait.isWaiting() ? ProcessState.BUSY : ProcessState.SILENT;
    }

    @Override
    public long frozenNanos() {
        return agent.node().stopped ? agent.clockNanos() - stoppedSinceNanos : 0;
    }
}
