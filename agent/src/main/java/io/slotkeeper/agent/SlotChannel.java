package io.slotkeeper.agent;

import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.bus.connection.TimeLimit;
import io.slotkeeper.core.protocol.AddressNames;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Publishes the leader's messages on the node's Pub/Sub channel {@value #NAME}, for applications that use only the
 * Redis protocol. The servers forward each message to each other, so one agent publishes for all nodes.
 *
 * <p>Uses a separate connection, because {@code PUBLISH} blocks while writes are paused. Runs on the agent's event
 * loop.
 */
final class SlotChannel {
    static final String NAME = "__slotkeeper__:slots";
    private static final byte[] DONE = {};
    /** Shorter than the timeout after which the leader tries another agent. */
    private static final long PUBLISH_TIMEOUT_MILLIS = 500;

    private final Vertx vertx;
    private final MessageTransport transport;
    private final SideConnection node;
    private final String agent;
    private MessageTransport.Registration registration = () -> {};

    SlotChannel(Vertx vertx, MessageTransport transport, SideConnection node, String agent) {
        this.vertx = vertx;
        this.transport = transport;
        this.node = node;
        this.agent = agent;
    }

    void start() {
        registration = transport.handleRequests(AddressNames.frames(agent), this::publish);
    }

    Future<Void> stop() {
        registration.cancel();
        return node.close();
    }

    private Future<byte[]> publish(byte[] frame) {
        String text = new String(frame, StandardCharsets.UTF_8);
        return TimeLimit.within(
                        vertx, PUBLISH_TIMEOUT_MILLIS, node.run(List.of(RedisRequest.of("PUBLISH", NAME, text))))
                // Close the connection: a blocked PUBLISH would otherwise still run after another agent has published.
                // Closing also avoids a second reconnect to a node that dies.
                .eventually(node::close)
                .compose(replies -> {
                    NodeReply reply = replies.get(0);
                    return reply.isError() ? Future.failedFuture(reply.error()) : Future.succeededFuture(DONE);
                });
    }
}
