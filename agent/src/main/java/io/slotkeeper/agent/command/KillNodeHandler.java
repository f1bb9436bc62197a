package io.slotkeeper.agent.command;

import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.process.NodeProcess;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * Kills an unresponsive node's process, as the fence of last resort. A process that responds again is not killed. No
 * outcome triggers a refresh, because the node would not reply.
 */
final class KillNodeHandler implements CommandHandler<AgentCommand.KillNode> {
    private final NodeWatch node;
    private final NodeProcess process;

    KillNodeHandler(NodeWatch node, NodeProcess process) {
        this.node = node;
        this.process = process;
    }

    @Override
    public Future<Outcome> handle(AgentCommand.KillNode command, Validity validity) {
        Optional<String> runId = node.state().nodeState().map(ReportedNodeState::runId);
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
        return process.kill(command.runId())
                .map(killed -> Outcome.DONE.markFresh())
                .otherwise(e -> Outcome.failed(String.valueOf(e.getMessage())).markFresh());
    }
}
