package io.slotkeeper.agent.node;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;

/** Opens the short-lived connections of timers. Closing one resets it, so that it leaves no socket behind. Runs on the agent's event loop. */
final class TimerSockets {
    private static final int CONNECT_TIMEOUT_MILLIS = 1000;

    /** How long certificates are used before they are read again. It exceeds the length of any timer. */
    private static final long CERTIFICATE_MILLIS = 120_000;

    private final Vertx vertx;
    private final NodeOptions options;
    private NodeSockets sockets;
    private long createdNanos;

    TimerSockets(Vertx vertx, NodeOptions options) {
        this.vertx = vertx;
        this.options = options;
        create();
    }

    private void create() {
        sockets = new NodeSockets(vertx, options.tls(), CONNECT_TIMEOUT_MILLIS);
        createdNanos = System.nanoTime();
    }

    boolean isEncrypted() {
        return options.tls().isPresent();
    }

    Future<Pipeline> connect(RedisAddress address) {
        if (isEncrypted() && System.nanoTime() - createdNanos > CERTIFICATE_MILLIS * 1_000_000) {
            NodeSockets former = sockets;
            vertx.setTimer(CERTIFICATE_MILLIS, _ -> former.close());
            create();
        }
        return sockets.connect(address).map(socket -> new Pipeline(socket, address, options.renamed()));
    }

    /** Returns the first requests of a connection, followed by these. */
    List<RedisRequest> afterLogin(RedisRequest... requests) {
        List<RedisRequest> all = RedisRequest.afterLogin(options.credentials(), RedisRequest.SET_NAME);
        all.addAll(List.of(requests));
        return all;
    }

    /** Returns a reply, counted from the end: 1 is the last. */
    static NodeReply fromEnd(List<NodeReply> replies, int position) {
        return replies.get(replies.size() - position);
    }
}
