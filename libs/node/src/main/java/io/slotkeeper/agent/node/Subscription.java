package io.slotkeeper.agent.node;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A subscription to one Pub/Sub channel of the node, on a connection of its own. It connects only in {@link #open}, so
 * that the caller can leave the CPU to a failover. Runs on the agent's event loop.
 */
public final class Subscription {
    private static final Logger LOG = LoggerFactory.getLogger(Subscription.class);
    private static final long RETRY_NANOS = 500_000_000;
    /** Any client may publish on the channel. A longer message breaks the connection instead of filling the heap. */
    private static final int MAX_MESSAGE_BYTES = 64 * 1024;

    private final Vertx vertx;
    private final NodeOptions options;
    private final String channel;
    private final Consumer<String> listener;
    private Optional<NodeSockets> connection = Optional.empty();
    private OptionalLong sinceNanos = OptionalLong.empty();
    private long retryNanos = System.nanoTime();

    private boolean refusalLogged;

    /** Creates the subscription without connecting. The listener receives the text of each message. */
    public Subscription(Vertx vertx, NodeOptions options, String channel, Consumer<String> listener) {
        this.vertx = vertx;
        this.options = options;
        this.channel = channel;
        this.listener = listener;
    }

    /** Returns the {@link System#nanoTime()} since which no message has been missed; empty while not subscribed. */
    public OptionalLong sinceNanos() {
        return sinceNanos;
    }

    /** Connects and subscribes, unless a connection exists or the last one has just ended. */
    public void open() {
        if (connection.isPresent() || System.nanoTime() - retryNanos < 0) {
            return;
        }
        NodeSockets sockets = new NodeSockets(vertx, options.tls());
        connection = Optional.of(sockets);
        sockets.connect(options.redis())
                .compose(socket ->
                        subscribe(sockets, new Pipeline(socket, options.redis(), options.renamed(), MAX_MESSAGE_BYTES)))
                .onFailure(e -> end(sockets));
    }

    /** Closes the connection. */
    public void close() {
        connection.ifPresent(this::end);
    }

    private Future<?> subscribe(NodeSockets sockets, Pipeline pipeline) {
        pipeline.onClose(() -> end(sockets));
        pipeline.onPush(push -> {
            if (connection.equals(Optional.of(sockets))
                    && push.size() == 3
                    && push.element(0).text().equals("message")) {
                listener.accept(push.element(2).text());
            }
        });
        return pipeline.run(RedisRequest.afterLogin(
                        options.credentials(), RedisRequest.SET_NAME, RedisRequest.of("SUBSCRIBE", channel)))
                .onSuccess(replies -> {
                    if (replies.getLast().isError()) {
                        logRefusal(replies.getLast());
                        end(sockets);
                    } else if (connection.equals(Optional.of(sockets))) {
                        sinceNanos = OptionalLong.of(System.nanoTime());
                        refusalLogged = false;
                    }
                });
    }

    private void logRefusal(NodeReply reply) {
        if (!refusalLogged && !reply.isError("BUSY")) {
            refusalLogged = true;
            LOG.error(
                    "The agent cannot subscribe to {}, so its group can be neither formed nor adopted. Grant the"
                            + " agent's user +subscribe and &{}. The server replied: {}",
                    channel,
                    channel,
                    reply.error());
        }
    }

    private void end(NodeSockets sockets) {
        if (connection.equals(Optional.of(sockets))) {
            connection = Optional.empty();
            sinceNanos = OptionalLong.empty();
            retryNanos = System.nanoTime() + RETRY_NANOS;
            sockets.close();
        }
    }
}
