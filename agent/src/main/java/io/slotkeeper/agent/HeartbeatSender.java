package io.slotkeeper.agent;

import io.slotkeeper.agent.guard.LeaseGuard;
import io.slotkeeper.agent.node.NodeState;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.ServerProcess;
import io.slotkeeper.bus.Heartbeats;
import io.slotkeeper.bus.line.Lines;
import io.slotkeeper.bus.line.Rhythm;
import io.slotkeeper.core.detect.ReportRhythm;
import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeLoad;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.OutsideReport;
import io.slotkeeper.core.protocol.ServerCapabilities;
import io.slotkeeper.core.protocol.ServerRelease;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.Optional;

/**
 * Sends heartbeats to all coordinators. Runs on the agent's event loop.
 *
 * <p>A periodic heartbeat is sent once its probe is answered or is found to be unanswered; an idle agent waits only
 * briefly for the reply. An extra heartbeat is sent immediately after any change that could affect a decision.
 */
final class HeartbeatSender {
    private final Vertx vertx;
    private final Heartbeats sender;
    private final AgentOptions options;
    private final NodeWatch node;
    private final Reporter reporter;
    private final Runnable counted;
    private Optional<NodeState> sent = Optional.empty();
    private final ReportRhythm reports;
    private final LeaseGuard guard;
    private Optional<Rhythm> rhythm = Optional.empty();
    private boolean stopped;
    private Optional<DataReport> data = Optional.empty();
    private Optional<NodeLoad> load = Optional.empty();
    private Optional<NodeCondition> condition = Optional.empty();
    private Optional<ServerProcess> server = Optional.empty();
    private Optional<ServerCapabilities> capabilities = Optional.empty();

    /**
     * Creates the sender without starting it.
     *
     * @param guard provides the lease timing in effect
     * @param counted called for each heartbeat that is sent
     */
    HeartbeatSender(
            Vertx vertx,
            Lines lines,
            NodeWatch node,
            Reporter reporter,
            AgentOptions options,
            LeaseGuard guard,
            Runnable counted) {
        this.vertx = vertx;
        this.sender = new Heartbeats(lines);
        this.options = options;
        this.node = node;
        this.reporter = reporter;
        this.reports = new ReportRhythm(options.timing().heartbeat().toMillis());
        this.guard = guard;
        this.counted = counted;
    }

    void start() {
        guard.onCpuLimitChange(this::report);
        rhythm = Optional.of(Rhythm.start(vertx, () -> reports.millis(guard.timing(), System.nanoTime()), this::beat));
    }

    void stop() {
        stopped = true;
        rhythm.ifPresent(Rhythm::stop);
    }

    /** Sends a heartbeat if the node's state has changed significantly since the last heartbeat. */
    void stateRead() {
        if (sent.filter(this::isRepeated).isEmpty()) {
            report();
        }
    }

    void onData(DataReport next) {
        boolean urgent = data.filter(next::repeats).isEmpty();
        data = Optional.of(next);
        if (urgent) {
            report();
        }
    }

    void onCondition(NodeCondition next) {
        condition = Optional.of(next);
    }

    void onLoad(Map<String, Long> figures) {
        load = Optional.of(new NodeLoad(options.name(), figures));
    }

    private boolean isRepeated(NodeState before) {
        NodeState now = node.state();
        boolean same = now.process() == before.process() && now.problem() == before.problem();
        return same
                && now.view()
                        .map(view -> before.view().filter(view::repeats).isPresent())
                        .orElse(before.view().isEmpty());
    }

    private void beat() {
        Future<Void> answered = node.tick();
        reports.patienceMillis(System.nanoTime()).ifPresent(millis -> {
            long timer = vertx.setTimer(millis, unanswered -> report());
            answered.onComplete(done -> vertx.cancelTimer(timer));
        });
        answered.onComplete(done -> {
            report();
            long lateMillis = rhythm.map(Rhythm::lateMillis).orElse(0L);
            reports.beaten(lateMillis, System.nanoTime());
            guard.beaten(lateMillis);
        });
    }

    private void report() {
        if (stopped) {
            return;
        }
        sent = Optional.of(node.state());
        AgentReport report = reporter.report();
        reports.reported(report);
        sender.send(new Heartbeat(
                FeatureLevel.LATEST,
                report,
                Optional.of(guard.note()),
                data,
                condition,
                outside(),
                load,
                capabilities(report)));
        load = Optional.empty();
        counted.run();
    }

    /**
     * Returns the node's address for external clients; empty until the node has reported whether it announces a host
     * name.
     */
    private Optional<OutsideReport> outside() {
        return node.clusterNodes()
                .map(nodes ->
                        new OutsideReport(options.name(), options.outside().or(() -> Optional.of(
                                        nodes.myself().hostname())
                                .filter(name -> !name.isEmpty())
                                .map(name ->
                                        new Address(name, options.announced().port())))));
    }

    private Optional<ServerCapabilities> capabilities(AgentReport report) {
        Optional<String> runId = report.view().map(NodeView::runId);
        if (!server.map(ServerProcess::runId).equals(runId)) {
            server = node.server().filter(process -> runId.equals(Optional.of(process.runId())));
            capabilities = server.flatMap(process -> ServerRelease.parse(process.release()))
                    .map(ServerCapabilities::of);
        }
        return capabilities;
    }
}
