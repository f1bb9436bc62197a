package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.RedisRequest;
import io.vertx.core.Future;

/**
 * Detects that the node is shutting down. Since Redis 7.0, a node that shuts down pauses writes for up to ten seconds,
 * until all replicas have acknowledged the last write. A copy follows the replication stream without acknowledging
 * anything, so it must disconnect.
 */
public final class ShutdownCheck {
    private static final String SHUTDOWN_FIELD = "shutdown_in_milliseconds:";

    private ShutdownCheck() {}

    /** Fails if the node is shutting down. */
    public static Future<Void> requireNotShuttingDown(NodeCommands node) {
        return node.run(RedisRequest.INFO_SERVER)
                .compose(info -> info.text().contains(SHUTDOWN_FIELD)
                        ? Future.failedFuture("the node is shutting down")
                        : Future.succeededFuture());
    }
}
