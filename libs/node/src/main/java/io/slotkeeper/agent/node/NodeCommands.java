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

    /** Runs {@link RedisRequest#INFO_REPLICATION}. The result has no fields if the node rejects it. */
    default Future<InfoReply> readReplication() {
        return run(RedisRequest.INFO_REPLICATION).map(NodeReply::info);
    }

    /**
     * Returns a view that treats {@code BUSY} and {@code LOADING} replies as a lost connection. Intended for multi-step work in which
     * each step depends on earlier replies.
     *
     * <p>A node that runs a long script or loads its data rejects every command, and can resume serving at any moment. Such
     * an error must not be mistaken for "unknown command" or "no keys".
     */
    default NodeCommands serving() {
        return requests -> run(requests).compose(replies -> {
            for (NodeReply reply : replies) {
                if (reply.isBusy()) {
                    return Future.failedFuture(
                            new NodeLostException(true, "the node is not serving commands: " + reply.error()));
                }
            }
            return Future.succeededFuture(replies);
        });
    }
}
