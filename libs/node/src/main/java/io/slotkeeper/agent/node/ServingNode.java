package io.slotkeeper.agent.node;

import io.vertx.core.Future;
import java.util.List;

/**
 * Treats {@code BUSY} and {@code LOADING} replies as a lost connection. Intended for multi-step work in which each step
 * depends on earlier replies.
 *
 * <p>A node that runs a long script or loads its data rejects every command, and can resume serving at any moment. Such
 * an error must not be mistaken for "unknown command" or "no keys".
 */
public final class ServingNode implements NodeCommands {
    private final NodeCommands node;

    public ServingNode(NodeCommands node) {
        this.node = node;
    }

    @Override
    public Future<List<NodeReply>> run(List<RedisRequest> requests) {
        return node.run(requests).compose(ServingNode::failIfNotServing);
    }

    private static Future<List<NodeReply>> failIfNotServing(List<NodeReply> replies) {
        for (NodeReply reply : replies) {
            if (reply.isError("BUSY") || reply.isError("LOADING")) {
                return Future.failedFuture(
                        new NodeLostException(true, "the node is not serving commands: " + reply.error()));
            }
        }
        return Future.succeededFuture(replies);
    }
}
