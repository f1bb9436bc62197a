package io.slotkeeper.agent.command;

import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeRole;
import io.vertx.core.Future;
import java.util.List;

/** Stops the script or function that blocks a replica. */
final class StopScriptHandler implements CommandHandler<AgentCommand.StopScript> {
    private static final List<Request> KILLS =
            List.of(NodeRequests.of("SCRIPT", "KILL"), NodeRequests.of("FUNCTION", "KILL"));

    private final WatchedNode node;

    StopScriptHandler(WatchedNode node) {
        this.node = node;
    }

    @Override
    public Future<Outcome> handle(AgentCommand.StopScript command, Validity validity) {
        // Proceed without a view too: the node was then blocked before this agent started. The server refuses to kill a
        // script that has written.
        if (node.state()
                .nodeState()
                .filter(nodeState -> nodeState.role() == NodeRole.PRIMARY)
                .isPresent()) {
            return Future.succeededFuture(
                    Outcome.failed("the node is not a replica").markFresh());
        }
        return node.run(KILLS)
                .map(replies -> replies.stream().allMatch(NodeReply::isError)
                        ? Outcome.failed("no script was stopped: "
                                        + replies.get(0).error())
                                .markFresh()
                        : Outcome.DONE.markFresh());
    }
}
