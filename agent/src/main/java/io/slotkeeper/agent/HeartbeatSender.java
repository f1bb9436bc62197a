package io.slotkeeper.agent;

import io.slotkeeper.agent.guard.LeaseGuard;
import io.slotkeeper.agent.node.NodeState;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.bus.ReportSender;
import io.slotkeeper.bus.line.Lines;
import io.slotkeeper.bus.line.Rhythm;
import io.slotkeeper.core.detect.ReportRhythm;
import io.slotkeeper.core.protocol.AgentReport;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;

/**
 * Sends reports to all coordinators: in the rhythm, after the probe of that beat was answered or found unanswered (at rest
 * after a short wait), and at once when something changed that a decision could hang on. All on the agent's event loop.
 */
final class HeartbeatSender {
    private final Vertx vertx;
    private final ReportSender sender;
    private final NodeWatch node;
    private final Reporter reporter;
    private final Runnable counted;
    private Optional<NodeState> sent = Optional.empty();
    private final ReportRhythm reports;
    private final LeaseGuard guard;
    private Optional<Rhythm> rhythm = Optional.empty();

    /**
     * Sends nothing yet.
     *
     * @param heartbeatMillis from one report to the next while something changes
     * @param guard knows the timing that the agent counts with
     * @param counted hears of each report
     */
    HeartbeatSender(
            Vertx vertx,
            Lines lines,
            NodeWatch node,
            Reporter reporter,
            long heartbeatMillis,
            LeaseGuard guard,
            Runnable counted) {
        this.vertx = vertx;
        this.sender = new ReportSender(lines);
        this.node = node;
        this.reporter = reporter;
        this.reports = new ReportRhythm(heartbeatMillis);
        this.guard = guard;
        this.counted = counted;
    }

    void start() {
        rhythm = Optional.of(Rhythm.start(vertx, () -> reports.millis(guard.timing(), System.nanoTime()), this::beat));
    }

    void stop() {
        rhythm.ifPresent(Rhythm::stop);
    }

    /** Sends a report if the state differs in what matters from the last one sent. */
    void stateRead() {
        if (sent.filter(this::isRepeated).isEmpty()) {
            report();
        }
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
        sent = Optional.of(node.state());
        AgentReport report = reporter.report();
        reports.reported(report);
        sender.send(report);
        counted.run();
    }
}
