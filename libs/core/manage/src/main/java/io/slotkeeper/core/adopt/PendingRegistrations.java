package io.slotkeeper.core.adopt;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.loop.LoopContext;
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
 * Tracks agents that send heartbeats but whose nodes are not registered in the log yet.
 *
 * <p>Operators often run a command right after starting the agents, so a request that needs all nodes waits briefly for
 * them. Each leadership has its own instance.
 */
final class PendingRegistrations {
    private static final long MAX_WAIT_MILLIS = 2000;

    private final LoopContext context;
    private final Deque<Waiter> waiters = new ArrayDeque<>();

    private record Waiter(long sinceNanos, Runnable callback) {}

    PendingRegistrations(LoopContext context) {
        this.context = context;
    }

    /**
     * Runs the callback as soon as no registration is pending, which may be at once, or after {@link #MAX_WAIT_MILLIS} at
     * the latest.
     */
    void await(Runnable callback) {
        waiters.add(new Waiter(context.now().nanos(), callback));
        tick();
    }

    void tick() {
        while (!waiters.isEmpty() && isDue(waiters.peek())) {
            waiters.remove().callback().run();
        }
    }

    private boolean isDue(Waiter waiter) {
        return context.now().millisSince(waiter.sinceNanos()) >= MAX_WAIT_MILLIS
                || unregistered().noneMatch(report -> report.problem() == NodeProblem.NONE);
    }

    /**
     * Returns one sentence for each agent that has not registered a node. The usual advice to start an agent would not
     * help there.
     */
    List<String> problems() {
        return unregistered().map(PendingRegistrations::problemText).sorted().toList();
    }

    private static String problemText(AgentReport report) {
        String server = "The server " + report.identity().host() + ":"
                + report.identity().port() + " of agent " + report.identity().name();
        return report.problem() == NodeProblem.NONE
                ? server + " has not responded yet; start it, or correct the agent's --redis option."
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
