package io.slotkeeper.agent.node;

import io.slotkeeper.bus.HostNames;
import io.slotkeeper.core.agent.ConnectFailure;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import java.io.IOException;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.SSLException;

/**
 * A connection to the node that reconnects until {@link #close()} is called.
 *
 * <pre>
 * state       event                                       next state
 * connecting  the node replies to PING                    open
 * connecting  the connection is refused                   connecting, after the reconnect interval
 * connecting  the server has too many clients             connecting, after the heartbeat interval
 * connecting  another failure just after a disconnect     connecting: immediately at first, then after 1 ms each time,
 *                                                         because a dying process may accept and reset a connection
 * connecting  another failure later                       connecting, after the retry interval
 * connecting  no reply within answerTimeout               connecting, after the retry interval
 * open        the connection breaks                       connecting immediately
 * open        it breaks, and the process is known dead    connecting, after 50 ms
 * </pre>
 *
 * <p>Runs on the agent's event loop.
 */
public final class ReconnectingConnection implements NodeCommands {
    /** Receives every state transition. */
    public interface Listener {
        /** Called when the connection is open. Only {@code PING} has been sent on it. */
        void onConnected();

        /** Called when the open connection breaks. Another attempt follows. */
        void onDisconnected();

        /** Called when a connection attempt fails. Another attempt follows. */
        void onConnectFailed(ConnectFailure failure, Throwable cause);

        /**
         * Returns whether the server process is known to be dead. Called after {@link #onDisconnected}.
         */
        default boolean isKnownDead() {
            return false;
        }

        /** Returns whether another attempt is needed now. If not, no attempt is made until the next {@link #open()}. */
        default boolean needsConnection() {
            return true;
        }
    }

    private static final long JUST_BROKEN_NANOS = 1_000_000_000;

    /** No server restarts this quickly, and the failover needs the CPU in the meantime. */
    static final long FAILOVER_MILLIS = 50;
    /**
     * The number of retries without a delay. A 1 ms timer takes several ms on a busy machine, and a dying process exits
     * within a few attempts.
     */
    private static final int IMMEDIATE_RETRIES = 10;
    /**
     * A server that rejects {@code PING} with one of these errors accepts further commands, whose replies give more
     * detail.
     */
    private static final List<String> RECOVERABLE_ERRORS =
            List.of("NOAUTH", "NOPERM", "LOADING", "MISCONF", "BUSY", "MASTERDOWN");

    private final Vertx vertx;
    private final RedisAddress address;
    private final Optional<RedisTls> tls;
    private final AgentTiming timing;
    private final RenamedCommands renamed;
    private final Listener listener;
    private NetClient client;
    private Pipeline connection;
    /** Incremented on every transition, so that callbacks from an earlier state can be ignored. */
    private long generation;

    /** The {@link System#nanoTime()} at which an open connection last broke; 0 if none has. */
    private long brokenAt;

    /** The number of attempts since the last disconnect that neither succeeded nor were refused. */
    private int inconclusiveAttempts;

    /** Whether the connection is neither open nor being opened. */
    private boolean idle = true;

    private boolean closed;

    /** Creates the instance without connecting. TLS applies to TCP connections only. */
    public ReconnectingConnection(Vertx vertx, RedisAddress address, NodeOptions options, Listener listener) {
        this.vertx = vertx;
        this.address = address;
        this.tls = options.tls().filter(files -> !address.isUnix());
        this.timing = options.timing();
        this.renamed = options.renamed();
        this.listener = listener;
        this.client = newClient();
    }

    /** Starts connecting, unless the connection is already open or being opened. */
    public void open() {
        if (idle) {
            connect();
        }
    }

    /** Closes the connection permanently. */
    public Future<Void> close() {
        closed = true;
        generation++;
        connection = null;
        return client.close();
    }

    /** Returns whether commands can be sent. */
    public boolean isOpen() {
        return connection != null;
    }

    /** Returns the open connection; empty while there is none. */
    Optional<Pipeline> pipeline() {
        return Optional.ofNullable(connection);
    }

    /**
     * Drops the current connection and opens a new one. Used when the server does not reply or speaks another protocol.
     */
    public void replace() {
        if (!closed) {
            boolean wasOpen = isOpen();
            resetState();
            discardClient();
            if (wasOpen) {
                listener.onDisconnected();
            }
            reconnectAfter(timing.retry().toMillis());
        }
    }

    /** Treats the connection as broken because the server process has exited, although the socket is still open. */
    void onProcessExited() {
        if (isOpen()) {
            // Replace the client: this fails the pending requests, and the next attempt needs an open client.
            long current = generation;
            discardClient();
            onClosed(current);
        }
    }

    @Override
    public Future<List<NodeReply>> run(List<RedisRequest> requests) {
        return isOpen() ? connection.run(requests) : Future.failedFuture(NodeLostException.unconnected(address));
    }

    private void connect() {
        idle = !listener.needsConnection();
        if (closed || idle) {
            return;
        }
        long current = ++generation;

        long timer = vertx.setTimer(timing.answerTimeout().toMillis(), id -> {
            if (generation == current) {
                discardClient();
                attemptFailed(ConnectFailure.NO_ANSWER, new NodeLostException(true, "no reply to PING"));
            }
        });
        Future<Pipeline> opened = HostNames.SYSTEM
                .resolve(vertx, address.toSocketAddress())
                .compose(client::connect)
                .map(socket -> new Pipeline(socket, address, renamed));
        opened.compose(fresh -> fresh.run(RedisRequest.PING)).onComplete(result -> {
            vertx.cancelTimer(timer);
            if (generation != current) {
                // The client of this attempt has been closed, and its connection with it.
                return;
            }
            if (result.succeeded()) {
                onPingReply(opened.result(), result.result());
            } else {
                attemptFailed(classify(result.cause(), address.isUnix()), result.cause());
            }
        });
    }

    private void onPingReply(Pipeline opened, NodeReply reply) {
        Optional<ConnectFailure> failure = classify(reply);
        if (failure.isPresent()) {
            discardClient();
            attemptFailed(failure.get(), new NodeLostException(false, reply.error()));
            return;
        }
        long current = ++generation;

        connection = opened;
        connection.onClose(() -> onClosed(current));
        listener.onConnected();
    }

    private void onClosed(long ofGeneration) {
        if (generation == ofGeneration) {
            resetState();
            brokenAt = System.nanoTime();
            inconclusiveAttempts = 0;
            long current = generation;
            listener.onDisconnected();
            if (generation == current) {
                if (listener.isKnownDead()) {
                    reconnectAfter(FAILOVER_MILLIS);
                } else {
                    connect();
                }
            }
        }
    }

    private void attemptFailed(ConnectFailure failure, Throwable cause) {
        resetState();
        listener.onConnectFailed(failure, cause);
        long backoff = backoffMillis(failure);
        if (tls.isPresent() && backoff == timing.retry().toMillis()) {
            // The certificates may have been replaced since this client read them.
            discardClient();
        }
        reconnectAfter(backoff);
    }

    private long backoffMillis(ConnectFailure failure) {
        if (failure == ConnectFailure.PUT_OFF) {
            return timing.heartbeat().toMillis();
        }
        long brokenNanos = brokenAt == 0 ? Long.MAX_VALUE : System.nanoTime() - brokenAt;
        if (failure == ConnectFailure.REFUSED || failure == ConnectFailure.NO_SOCKET) {
            return Math.max(timing.reconnect().toMillis(), FAILOVER_MILLIS - brokenNanos / 1_000_000);
        }
        boolean justBroke = brokenNanos < JUST_BROKEN_NANOS;
        if (failure != ConnectFailure.OTHER || !justBroke) {
            return timing.retry().toMillis();
        }
        return ++inconclusiveAttempts <= IMMEDIATE_RETRIES ? 0 : 1;
    }

    private void resetState() {
        generation++;
        connection = null;
    }

    private void reconnectAfter(long millis) {
        long current = generation;
        Handler<Long> next = id -> {
            if (generation == current) {
                connect();
            }
        };
        if (millis == 0) {
            vertx.runOnContext(turn -> next.handle(0L));
        } else {
            vertx.setTimer(millis, next);
        }
    }

    private void discardClient() {
        client.close();
        client = newClient();
    }

    private NetClient newClient() {
        NetClientOptions net = new NetClientOptions().setTcpNoDelay(true).setConnectTimeout((int)
                timing.connectTimeout().toMillis());
        return vertx.createNetClient(tls.map(files -> files.secure(net)).orElse(net));
    }

    /** Classifies the reply to the first {@code PING}. Returns empty if the connection is usable. */
    private static Optional<ConnectFailure> classify(NodeReply pingReply) {
        if (!pingReply.isError() || RECOVERABLE_ERRORS.stream().anyMatch(pingReply::isError)) {
            return Optional.empty();
        }
        return Optional.of(
                pingReply.error().startsWith("ERR max number of clients")
                        ? ConnectFailure.PUT_OFF
                        : ConnectFailure.GARBAGE);
    }

    private static ConnectFailure classify(Throwable failure, boolean unixSocket) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String text = String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT);
            if (cause instanceof ConnectException && text.contains("refused")) {
                return ConnectFailure.REFUSED;
            }
            if (unixSocket && cause instanceof IOException && text.contains("no such file")) {
                return ConnectFailure.NO_SOCKET;
            }
            if (cause instanceof NodeLostException && cause.getCause() == null) {
                // The remote end read the PING and closed the connection, as a proxy without a backend does.
                return ConnectFailure.GARBAGE;
            }
            // A dying process closes the connection in the middle of the TLS handshake.
            boolean disconnected = text.contains("closed") || text.contains("reset");
            if (cause instanceof ProtocolException || (cause instanceof SSLException && !disconnected)) {
                return ConnectFailure.GARBAGE;
            }
        }
        return ConnectFailure.OTHER;
    }
}
