package io.slotkeeper.agent.command;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.guard.LeaseGuard;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.StallGuard;
import io.slotkeeper.agent.process.NodeProcess;
import io.slotkeeper.core.agent.NodeGuard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.DrillFault;
import io.slotkeeper.core.protocol.DrillPermission;
import io.slotkeeper.core.protocol.ProcessState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes the commands that act on the node's process: they kill it, stop its script, or inject a fault for a drill. */
final class ProcessCommands {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessCommands.class);
    /** The delay before the agent exits, so that its reply is delivered first. */
    private static final long EXIT_DELAY_MILLIS = 100;
    /** The exit code that a shell reports for a process killed by SIGKILL. */
    private static final int EXIT_CODE = 137;

    private static final List<RedisRequest> SCRIPT_KILLS =
            List.of(RedisRequest.of("SCRIPT", "KILL"), RedisRequest.of("FUNCTION", "KILL"));

    private final Vertx vertx;
    private final String agent;
    private final DrillPermission permission;
    private final NodeWatch node;
    private final NodeGuard nodeGuard;
    private final StallGuard stallGuard;

    ProcessCommands(Vertx vertx, AgentOptions options, NodeWatch node, LeaseGuard guard) {
        this.vertx = vertx;
        this.agent = options.name();
        this.permission = options.drills();
        this.node = node;
        this.nodeGuard = guard.decisions();
        this.stallGuard = guard.stallGuard();
    }

    /**
     * Injects a fault for a drill. Requires {@code --allow-drills}. For a node fault, the agent must also be able to see
     * the targeted process. No outcome triggers a refresh, because the node would not reply.
     */
    Future<Outcome> drill(AgentCommand.Drill command) {
        Optional<String> refusal =
                permission.refusal(command.fault(), "agent " + agent).or(() -> findObstacle(command));
        if (refusal.isPresent()) {
            return Future.succeededFuture(Outcome.failedFresh(refusal.get()));
        }
        return command.dryRun()
                ? Future.succeededFuture(Outcome.DONE_FRESH)
                : injectFault(command)
                        .map(injected -> Outcome.DONE_FRESH)
                        .otherwise(e -> Outcome.failedFresh(e.getMessage()));
    }

    private Optional<String> findObstacle(AgentCommand.Drill command) {
        if (command.fault() == DrillFault.KILL_AGENT) {
            return Optional.empty();
        }
        if (node.state().process() != ProcessState.UP
                || !node.is(view -> view.runId().equals(command.runId()))) {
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

    /**
     * Stops an unresponsive node for a failover. The process is killed only if its {@link StallGuard} does not keep it from acknowledging writes. A
     * process that responds again is not killed. No outcome triggers a refresh, because the node would not reply.
     */
    Future<Outcome> kill(AgentCommand.KillNode command, Validity validity) {
        if (!node.is(view -> view.runId().equals(command.runId()))) {
            return Future.succeededFuture(Outcome.failedFresh(
                    "the node has restarted with another run ID; read the node's state and decide again"));
        }
        ProcessState state = node.state().process();
        if (state == ProcessState.GONE) {
            return Future.succeededFuture(Outcome.DONE_FRESH);
        }
        if (state == ProcessState.UP) {
            return Future.succeededFuture(
                    Outcome.failedFresh("the node is responding again; it can be fenced instead"));
        }
        return switch (stallGuard.proof()) {
            case STOPPED -> {
                nodeGuard.fenceLater(validity.epoch());
                yield Future.succeededFuture(Outcome.DONE_FRESH);
            }
            case PENDING ->
                Future.succeededFuture(Outcome.unknown("the node's stall guard has not expired yet")
                        .markFresh());
            case NONE ->
                node.process()
                        .kill(command.runId())
                        .map(killed -> Outcome.DONE_FRESH)
                        .otherwise(e -> Outcome.failedFresh(String.valueOf(e.getMessage())));
        };
    }

    /** Stops the script or function that blocks the node. The server refuses that once the script has written. */
    Future<Outcome> stopScript() {
        return node.runAndRefresh(SCRIPT_KILLS)
                .map(replies -> replies.stream().allMatch(NodeReply::isError)
                        ? Outcome.failedFresh(
                                "no script was stopped: " + replies.get(0).error())
                        : Outcome.DONE_FRESH);
    }
}
