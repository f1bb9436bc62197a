package io.slotkeeper.agent.command;

import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.StallGuard;
import io.slotkeeper.core.agent.NodeGuard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * Stops an unresponsive node for a failover. The process is killed only if its {@link StallGuard} does not keep it from acknowledging writes. A
 * process that responds again is not killed. No outcome triggers a refresh, because the node would not reply.
 */
final class KillNodeHandler implements CommandHandler<AgentCommand.KillNode> {
    private final NodeWatch node;
    private final NodeGuard nodeGuard;
    private final StallGuard stallGuard;

    KillNodeHandler(NodeWatch node, NodeGuard nodeGuard, StallGuard stallGuard) {
        this.node = node;
        this.nodeGuard = nodeGuard;
        this.stallGuard = stallGuard;
    }

    @Override
    public Future<Outcome> handle(AgentCommand.KillNode command, Validity validity) {
        Optional<String> runId = node.view().map(ReportedNodeState::runId);
        if (!runId.equals(Optional.of(command.runId()))) {
            return Future.succeededFuture(
                    Outcome.failed("the node has restarted with another run ID; read the node's state and decide again")
                            .markFresh());
        }
        ProcessState state = node.state().process();
        if (state == ProcessState.GONE) {
            return Future.succeededFuture(Outcome.DONE.markFresh());
        }
        if (state == ProcessState.UP) {
            return Future.succeededFuture(Outcome.failed("the node is responding again; it can be fenced instead")
                    .markFresh());
        }
        return switch (stallGuard.proof()) {
            case STOPPED -> {
                nodeGuard.fenceLater(validity.epoch());
                yield Future.succeededFuture(Outcome.DONE.markFresh());
            }
            case PENDING ->
                Future.succeededFuture(Outcome.unknown("the node's stall guard has not expired yet")
                        .markFresh());
            case NONE ->
                node.process()
                        .kill(command.runId())
                        .map(killed -> Outcome.DONE.markFresh())
                        .otherwise(e ->
                                Outcome.failed(String.valueOf(e.getMessage())).markFresh());
        };
    }
}
