package io.slotkeeper.core.adopt;

import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.NodeProblem;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Agents that are heard, but whose nodes are not in the log yet. People start agents and go on at once, so what needs all nodes waits a moment for
 * these. Belongs to one leadership.
 */
final class Arrivals {
    private static final long WAIT_MILLIS = 2000;

    private final LoopContext context;
    private final Deque<Waiter> waiters = new ArrayDeque<>();

    private record Waiter(long sinceNanos, Runnable then) {}

    Arrivals(LoopContext context) {
        this.context = context;
    }

    /** Runs it once nobody is arriving any more, which may be now, or after {@link #WAIT_MILLIS}. */
    void await(Runnable then) {
        waiters.add(new Waiter(context.now().nanos(), then));
        tick();
    }

    void tick() {
        while (!waiters.isEmpty() && isDue(waiters.peek())) {
            waiters.remove().then().run();
        }
    }

    private boolean isDue(Waiter waiter) {
        return context.now().millisSince(waiter.sinceNanos()) >= WAIT_MILLIS
                || unregistered().noneMatch(report -> report.problem() == NodeProblem.NONE);
    }

    /** A sentence for every agent that has presented no node: to start one beside that node would be no remedy. */
    List<String> objections() {
        return unregistered().map(Arrivals::objection).sorted().toList();
    }

    private static String objection(AgentReport report) {
        String server = "The server " + report.identity().host() + ":"
                + report.identity().port() + " beside agent "
                + report.identity().name();
        return report.problem() == NodeProblem.NONE
                ? server + " has not answered yet; start it, or correct the agent's --redis."
                : server + " cannot be used: " + report.problem().text() + ".";
    }

    private Stream<AgentReport> unregistered() {
        Set<String> registered =
                context.state().nodes().values().stream().map(Node::agent).collect(Collectors.toSet());
        return context.detector().sessions().stream()
                .map(AgentSession::report)
                .filter(report -> context.detector().isAlive(report.identity().name(), context.now()))
                .filter(report -> !registered.contains(report.identity().name()));
    }
}
