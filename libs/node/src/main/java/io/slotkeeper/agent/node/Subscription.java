package io.slotkeeper.agent.node;

import io.slotkeeper.agent.node.RedisRequest.ReplyLimit;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.List;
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
    /** The number of replies that are still due before the reply to {@code SUBSCRIBE}. */
    private int loginReplies;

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
                .compose(socket -> subscribe(sockets, socket))
                .onFailure(e -> end(sockets));
    }

    /** Closes the connection. */
    public void close() {
        connection.ifPresent(this::end);
    }

    private Future<Void> subscribe(NodeSockets sockets, NetSocket socket) {
        ReplyDecoder decoder =
                new ReplyDecoder(MAX_MESSAGE_BYTES, () -> ReplyLimit.NONE, reply -> onReply(sockets, reply));
        socket.closeHandler(closed -> end(sockets));
        socket.exceptionHandler(failure -> end(sockets));
        socket.handler(chunk -> {
            try {
                decoder.read(chunk.getBytes());
            } catch (ProtocolException e) {
                LOG.debug("Failed to read a message on {}", channel, e);
                end(sockets);
            }
        });
        List<RedisRequest> requests = new ArrayList<>(
                RedisRequest.login(options.credentials()).stream().toList());
        requests.add(RedisRequest.SET_NAME);
        requests.add(RedisRequest.of("SUBSCRIBE", channel));
        loginReplies = requests.size() - 1;
        RespWriter out = new RespWriter();
        for (RedisRequest original : requests) {
            RedisRequest request = original.as(options.renamed());
            out.arrayHeader(request.size());
            out.raw(request.words().array(), 0, request.words().length());
        }
        return socket.write(Buffer.buffer().appendBytes(out.array(), 0, out.length()));
    }

    private void onReply(NodeSockets sockets, NodeReply reply) {
        if (!connection.equals(Optional.of(sockets))) {
            return;
        }
        if (loginReplies > 0) {
            loginReplies--;
        } else if (reply.isError()) {
            logRefusal(reply);
            end(sockets);
        } else if (reply.size() == 3 && reply.element(0).text().equals("message")) {
            listener.accept(reply.element(2).text());
        } else if (reply.size() == 3) {
            sinceNanos = OptionalLong.of(System.nanoTime());
            refusalLogged = false;
        }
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
