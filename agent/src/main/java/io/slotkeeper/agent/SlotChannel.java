package io.slotkeeper.agent;

import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.bus.connection.TimeLimit;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;

/**
 * Publishes the leader's messages on the node's Pub/Sub channel {@value #NAME}, for applications that use only the
 * Redis protocol. The servers forward each message to each other, so one agent publishes for all nodes.
 *
 * <p>Uses a separate connection, because {@code PUBLISH} blocks while writes are paused. Runs on the agent's event
 * loop.
 */
record SlotChannel(Vertx vertx, SideConnection node) {
    static final String NAME = "__slotkeeper__:slots";
    private static final byte[] DONE = {};
    /** Shorter than the timeout after which the leader tries another agent. */
    private static final long PUBLISH_TIMEOUT_MILLIS = 500;

    Future<byte[]> publish(byte[] frame) {
        String text = new String(frame, StandardCharsets.UTF_8);
        return TimeLimit.within(vertx, PUBLISH_TIMEOUT_MILLIS, node.run(RedisRequest.of("PUBLISH", NAME, text)))
                // Close the connection: a blocked PUBLISH would otherwise still run after another agent has published.
                // Closing also avoids a second reconnect to a node that dies.
                .eventually(node::close)
                .compose(reply -> reply.isError() ? Future.failedFuture(reply.error()) : Future.succeededFuture(DONE));
    }
}
