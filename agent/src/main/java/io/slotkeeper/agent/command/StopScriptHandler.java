package io.slotkeeper.agent.command;

import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.core.protocol.AgentCommand;
import io.vertx.core.Future;
import java.util.List;

/** Stops the script or function that blocks the node. The server refuses that once the script has written. */
final class StopScriptHandler implements CommandHandler<AgentCommand.StopScript> {
    private static final List<RedisRequest> KILLS =
            List.of(RedisRequest.of("SCRIPT", "KILL"), RedisRequest.of("FUNCTION", "KILL"));

    private final WatchedNode node;

    StopScriptHandler(WatchedNode node) {
        this.node = node;
    }

    @Override
    public Future<Outcome> handle(AgentCommand.StopScript command, Validity validity) {
        return node.runAndRefresh(KILLS)
                .map(replies -> replies.stream().allMatch(NodeReply::isError)
                        ? Outcome.failed("no script was stopped: "
                                        + replies.get(0).error())
                                .markFresh()
                        : Outcome.DONE.markFresh());
    }
}
