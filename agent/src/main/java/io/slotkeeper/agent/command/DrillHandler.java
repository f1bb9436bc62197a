package io.slotkeeper.agent.command;

import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.order.OrderHandler;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.agent.process.NodeProcess;
import io.slotkeeper.core.protocol.DrillFault;
import io.slotkeeper.core.protocol.DrillPermission;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.ProcessState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Injects a fault for a drill. Requires {@code --allow-drills}. For a node fault, the agent must also be able to see
 * the targeted process. No outcome triggers a refresh, because the node would not reply.
 */
final class DrillHandler implements OrderHandler<Order.Drill> {
    private static final Logger LOG = LoggerFactory.getLogger(DrillHandler.class);
    /** The delay before the agent exits, so that its reply is delivered first. */
    private static final long LAST_WORDS_MILLIS = 100;
    /** The exit code that a shell reports for a process killed by SIGKILL. */
    private static final int EXIT_CODE = 137;

    private final Vertx vertx;
    private final String agent;
    private final DrillPermission permission;
    private final NodeWatch node;

    DrillHandler(Vertx vertx, String agent, DrillPermission permission, NodeWatch node) {
        this.vertx = vertx;
        this.agent = agent;
        this.permission = permission;
        this.node = node;
    }

    @Override
    public Future<Outcome> handle(Order.Drill order, Permit permit) {
        Optional<String> refusal =
                permission.refusal(order.fault(), "agent " + agent).or(() -> impossible(order));
        if (refusal.isPresent()) {
            return Future.succeededFuture(Outcome.failed(refusal.get()).read());
        }
        return order.rehearsal()
                ? Future.succeededFuture(Outcome.DONE.read())
                : make(order).map(made -> Outcome.DONE.read()).otherwise(e -> Outcome.failed(e.getMessage())
                        .read());
    }

    private Optional<String> impossible(Order.Drill order) {
        if (order.fault() == DrillFault.KILL_AGENT) {
            return Optional.empty();
        }
        Optional<String> run = node.state().view().map(NodeView::runId);
        if (node.state().process() != ProcessState.UP || !run.equals(Optional.of(order.runId()))) {
            return Optional.of("the node does not answer, or has restarted since the drill was planned");
        }
        return node.process().canKill()
                ? Optional.empty()
                : Optional.of(
                        "the agent cannot see the node's process, or is not permitted to signal it: an agent must share the node's" + " PID namespace and user");
    }

    private Future<Void> make(Order.Drill order) {
        NodeProcess process = node.process();
        return switch (order.fault()) {
            case CRASH -> process.kill(order.runId());
            case HANG -> process.stop(order.runId(), Duration.ofMillis(order.millis()));
            case KILL_AGENT -> die();
            case SWITCHOVER, HAND_OVER, KILL_LEADER -> Future.failedFuture("an agent cannot inject the fault " + order.fault());
        };
    }

    private Future<Void> die() {
        LOG.warn("Agent {} is exiting for a drill", agent);
        vertx.setTimer(LAST_WORDS_MILLIS, timer -> Runtime.getRuntime().halt(EXIT_CODE));
        return Future.succeededFuture();
    }
}
