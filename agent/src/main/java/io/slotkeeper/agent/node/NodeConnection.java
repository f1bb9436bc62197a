package io.slotkeeper.agent.node;

import io.slotkeeper.agent.AgentTiming;
import io.slotkeeper.agent.RedisAddress;
import io.slotkeeper.agent.RedisTls;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The one connection to the node, opened again and again until {@link #close()}.
 *
 * <pre>
 * connecting --answers--> open --breaks--> connecting (at once: a refused connection tells that the process is gone)
 * open --breaks, and its process is known to be dead--> waiting 50 ms --> connecting
 * connecting --refused--> waiting {@code reconnect} --> connecting
 * connecting --fails otherwise just after a break--> connecting, at once for some attempts, then each time after 1 ms: a
 *     dying process may still take a connection and reset it
 * connecting --the server has too many clients--> waiting {@code heartbeat} --> connecting
 * connecting --fails otherwise later, or no answer within {@code answerTimeout}--> waiting {@code retry} --> connecting
 * </pre>
 *
 * <p>All on the agent's event loop.
 */
public final class NodeConnection implements NodeCommands {
    /** Hears of every transition. */
    public interface Listener {
        /** The connection is open; nothing was sent on it but PING. */
        void connected();

        /** The open connection broke; the next attempt is on its way, or planned. */
        void broken();

        /** An attempt failed; the next one follows. */
        void failed(ConnectFailure failure, Throwable cause);

        /** Whether the process at the other end is known to be dead, so that a refused connection would be no news. */
        default boolean isKnownDead() {
            return false;
        }

        /** Whether another attempt is worth making now; if not, none is made before the next {@link #open()}. */
        default boolean needsConnection() {
            return true;
        }
    }

    private static final Request PING = Request.of("PING");
    private static final long JUST_BROKEN_NANOS = 1_000_000_000;

    /** No server is back so soon after its end, and meanwhile the processor is needed to replace it. */
    static final long FAILOVER_MILLIS = 50;
    /** A timer of 1 ms takes several on a busy machine, and a process dies within some attempts. */
    private static final int ATTEMPTS_AT_ONCE = 10;

    private final Vertx vertx;
    private final RedisAddress address;
    private final Optional<RedisTls> tls;
    private final AgentTiming timing;
    private final Listener listener;
    private NetClient client;
    private Pipeline connection;
    /** Grows with every transition; callbacks of an earlier one are ignored. */
    private long phase;

    private long connectingSince;
    /** {@link System#nanoTime()} when an open connection last broke, 0 when none has. */
    private long brokenAt;

    /** Attempts since then that neither succeeded nor were refused. */
    private int unclear;

    /** Neither open nor trying. */
    private boolean resting = true;

    private boolean closed;

    /** @param tls counts for TCP only */
    public NodeConnection(
            Vertx vertx, RedisAddress address, Optional<RedisTls> tls, AgentTiming timing, Listener listener) {
        this.vertx = vertx;
        this.address = address;
        this.tls = tls.filter(files -> !address.isUnix());
        this.timing = timing;
        this.listener = listener;
        this.client = newClient();
    }

    /** Starts connecting, unless it is open or at it already. */
    public void open() {
        if (resting) {
            connect();
        }
    }

    /** Gives the connection up for good. */
    public Future<Void> close() {
        closed = true;
        phase++;
        connection = null;
        return client.close();
    }

    /** Whether commands can be sent. */
    public boolean isOpen() {
        return connection != null;
    }

    /** {@link System#nanoTime()} when the pending attempt began, 0 when none is pending. */
    public long connectingSince() {
        return connectingSince;
    }

    /** Gives the present connection up, because it does not answer or speaks another protocol, and opens another. */
    public void replace() {
        if (!closed) {
            boolean wasOpen = isOpen();
            leave();
            discardClient();
            if (wasOpen) {
                listener.broken();
            }
            later(timing.retry().toMillis());
        }
    }

    /** The process at the other end has ended, and the connection has not: it counts as broken. */
    void orphaned() {
        if (isOpen()) {
            // What waits for an answer fails, and the next attempt needs a client that is open.
            long current = phase;
            discardClient();
            ended(current);
        }
    }

    @Override
    public Future<List<NodeReply>> run(List<Request> requests) {
        return isOpen() ? connection.run(requests) : Future.failedFuture(NodeLostException.unconnected(address));
    }

    private void connect() {
        resting = !listener.needsConnection();
        if (closed || resting) {
            return;
        }
        long current = ++phase;
        connectingSince = System.nanoTime();
        long timer = vertx.setTimer(timing.answerTimeout().toMillis(), id -> {
            if (phase == current) {
                discardClient();
                attemptFailed(ConnectFailure.NO_ANSWER, new NodeLostException(true, "no answer to PING"));
            }
        });
        client.connect(address.toSocketAddress())
                .map(socket -> new Pipeline(socket, address))
                .compose(fresh -> fresh.run(PING).map(reply -> new Greeting(fresh, reply)))
                .onComplete(result -> {
                    vertx.cancelTimer(timer);
                    if (phase != current) {
                        // Its client was closed, and the connection with it.
                        return;
                    }
                    if (result.succeeded()) {
                        greeted(result.result());
                    } else {
                        attemptFailed(ConnectFailure.of(result.cause(), address.isUnix()), result.cause());
                    }
                });
    }

    private record Greeting(Pipeline connection, NodeReply reply) {}

    private void greeted(Greeting greeting) {
        Optional<ConnectFailure> failure = ConnectFailure.of(greeting.reply);
        if (failure.isPresent()) {
            discardClient();
            attemptFailed(failure.get(), new NodeLostException(false, greeting.reply.error()));
            return;
        }
        long current = ++phase;
        connectingSince = 0;
        connection = greeting.connection;
        connection.onEnd(() -> ended(current));
        listener.connected();
    }

    private void ended(long ofPhase) {
        if (phase == ofPhase) {
            leave();
            brokenAt = System.nanoTime();
            unclear = 0;
            if (listener.isKnownDead()) {
                later(FAILOVER_MILLIS);
                listener.broken();
                return;
            }
            // The attempt is made before anyone is told, since its refusal is the news that matters.
            Optional<IOException> refusal = listener.needsConnection() ? ClosedPort.refusal(address) : Optional.empty();
            if (refusal.isEmpty()) {
                connect();
            }
            listener.broken();
            refusal.ifPresent(cause -> attemptFailed(ConnectFailure.REFUSED, cause));
        }
    }

    private void attemptFailed(ConnectFailure failure, Throwable cause) {
        leave();
        listener.failed(failure, cause);
        long pause = pauseMillis(failure);
        if (tls.isPresent() && pause == timing.retry().toMillis()) {
            // Certificates may have been replaced since this client has read them.
            discardClient();
        }
        later(pause);
    }

    private long pauseMillis(ConnectFailure failure) {
        if (failure == ConnectFailure.PUT_OFF) {
            return timing.heartbeat().toMillis();
        }
        long brokenNanos = brokenAt == 0 ? Long.MAX_VALUE : System.nanoTime() - brokenAt;
        if (failure == ConnectFailure.REFUSED) {
            return Math.max(timing.reconnect().toMillis(), FAILOVER_MILLIS - brokenNanos / 1_000_000);
        }
        boolean justBroke = brokenNanos < JUST_BROKEN_NANOS;
        if (failure != ConnectFailure.OTHER || !justBroke) {
            return timing.retry().toMillis();
        }
        return ++unclear <= ATTEMPTS_AT_ONCE ? 0 : 1;
    }

    private void leave() {
        phase++;
        connection = null;
        connectingSince = 0;
    }

    private void later(long millis) {
        long current = phase;
        Handler<Long> next = id -> {
            if (phase == current) {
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
}
