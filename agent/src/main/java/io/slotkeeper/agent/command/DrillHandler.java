package io.slotkeeper.agent.command;

import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.process.NodeProcess;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.DrillFault;
import io.slotkeeper.core.protocol.DrillPermission;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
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
final class DrillHandler implements CommandHandler<AgentCommand.Drill> {
    private static final Logger LOG = LoggerFactory.getLogger(DrillHandler.class);
    /** The delay before the agent exits, so that its reply is delivered first. */
    private static final long EXIT_DELAY_MILLIS = 100;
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
    public Future<Outcome> handle(AgentCommand.Drill command, Validity validity) {
        Optional<String> refusal =
                permission.refusal(command.fault(), "agent " + agent).or(() -> findObstacle(command));
        if (refusal.isPresent()) {
            return Future.succeededFuture(Outcome.failed(refusal.get()).markFresh());
        }
        return command.dryRun()
                ? Future.succeededFuture(Outcome.DONE.markFresh())
                : injectFault(command)
                        .map(injected -> Outcome.DONE.markFresh())
                        .otherwise(e -> Outcome.failed(e.getMessage()).markFresh());
    }

    private Optional<String> findObstacle(AgentCommand.Drill command) {
        if (command.fault() == DrillFault.KILL_AGENT) {
            return Optional.empty();
        }
        Optional<String> runId = node.view().map(ReportedNodeState::runId);
        if (node.state().process() != ProcessState.UP || !runId.equals(Optional.of(command.runId()))) {
            return Optional.of("the node does not answer, or has restarted since the drill was planned");
        }
        return node.process().canKill()
                ? Optional.empty()
                : Optional.of(
                        "the agent cannot see the node's process, or is not permitted to signal it: an agent must share the node's"
                                + " PID namespace and user");
    }

    private Future<Void> injectFault(AgentCommand.Drill command) {
        NodeProcess process = node.process();
        return switch (command.fault()) {
            case CRASH -> process.kill(command.runId());
            case HANG -> process.suspend(command.runId(), Duration.ofMillis(command.millis()));
            case KILL_AGENT -> haltAgent();
            case SWITCHOVER, HAND_OVER, KILL_LEADER ->
                Future.failedFuture("an agent cannot inject the fault " + command.fault());
        };
    }

    private Future<Void> haltAgent() {
        LOG.warn("Agent {} is exiting for a drill", agent);
        vertx.setTimer(EXIT_DELAY_MILLIS, timer -> Runtime.getRuntime().halt(EXIT_CODE));
        return Future.succeededFuture();
    }
}
