package io.slotkeeper.agent.node;

import io.vertx.core.Future;
import java.util.List;

/**
 * For work of several steps, each of which rests on the answers before. A node that runs a long script, or reads its data, refuses every command, and
 * serves again from one moment to the next: its refusal must not pass for "no such command" or "no keys". So it counts as a lost connection.
 */
public final class ServingNode implements NodeCommands {
    private final NodeCommands node;

    public ServingNode(NodeCommands node) {
        this.node = node;
    }

    @Override
    public Future<List<NodeReply>> run(List<Request> requests) {
        return node.run(requests).compose(ServingNode::served);
    }

    private static Future<List<NodeReply>> served(List<NodeReply> replies) {
        for (NodeReply reply : replies) {
            if (reply.isError("BUSY") || reply.isError("LOADING")) {
                return Future.failedFuture(new NodeLostException(true, "the node does not serve: " + reply.error()));
            }
        }
        return Future.succeededFuture(replies);
    }
}
