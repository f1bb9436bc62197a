package io.slotkeeper.agent.node;

import io.vertx.core.Future;
import java.util.List;

/** Sends commands to the node. Calls and their completions run on the agent's event loop. */
@FunctionalInterface
public interface NodeCommands {
    /**
     * Sends all requests as one pipeline. They execute in order, with no other command from this agent in between.
     *
     * @return one reply per request, including error replies. The future fails only with {@link NodeLostException}
     */
    Future<List<NodeReply>> run(List<RedisRequest> requests);

    /** Sends one request. */
    default Future<NodeReply> run(RedisRequest request) {
        return run(List.of(request)).map(replies -> replies.get(0));
    }
}
