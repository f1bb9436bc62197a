package io.slotkeeper.agent.node;

import io.slotkeeper.bus.connection.TimeLimit;
import io.slotkeeper.core.agent.ConnectFailure;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/**
 * A secondary connection to a node for slow commands, which must not delay heartbeats, fences and promotions.
 * Reconnects only while a caller is waiting, because the failover needs the CPU after a node has died. Runs on the
 * agent's event loop.
 */
public final class SideConnection implements NodeCommands, ReconnectingConnection.Listener {
    private final Vertx vertx;
    private final RedisAddress address;
    private final NodeOptions options;
    private Optional<ReconnectingConnection> connection = Optional.empty();
    private Promise<Void> ready = Promise.promise();
    private int waitingCallers;
    private boolean loginRefused;

    /** Creates a connection to the agent's own node, without opening it. */
    public SideConnection(Vertx vertx, NodeOptions options) {
        this(vertx, options, options.redis());
    }

    /** Creates a connection to another node that accepts the same credentials, without opening it. */
    public SideConnection(Vertx vertx, NodeOptions options, RedisAddress address) {
        this.vertx = vertx;
        this.address = address;
        this.options = options;
    }

    @Override
    public Future<List<NodeReply>> run(List<RedisRequest> requests) {
        return open().compose(open -> open.run(requests));
    }

    /** Opens the connection without sending a command. */
    public Future<Void> prepare() {
        return open().mapEmpty();
    }

    private Future<ReconnectingConnection> open() {
        if (ready.future().succeeded()) {
            if (loginRefused) {
                // Retry the login: the server may accept the password by now, or the agent may have a new password.
                // Later commands are pipelined behind AUTH.
                logIn();
            }
            return Future.succeededFuture(connection.orElseThrow());
        }
        if (connection.isEmpty()) {
            connection = Optional.of(new ReconnectingConnection(vertx, address, options, this));
        }
        waitingCallers++;
        connection.get().open();
        long timeoutMillis = options.timing().connectTimeout().toMillis();
        return TimeLimit.within(vertx, timeoutMillis, ready.future())
                .andThen(ended -> waitingCallers--)
                .map(v -> connection.orElseThrow())
                .recover(e -> Future.failedFuture(
                        e instanceof TimeoutException
                                ? new NodeLostException(
                                        false,
                                        "could not open a second connection to the node within " + timeoutMillis
                                                + " ms")
                                : e));
    }

    /** Closes the connection. The next call opens a new one. */
    public Future<Void> close() {
        Future<Void> closed = connection.map(ReconnectingConnection::close).orElse(Future.succeededFuture());
        connection = Optional.empty();
        ready = Promise.promise();
        return closed;
    }

    @Override
    public void onConnected() {
        Promise<Void> currentReady = ready;
        ReconnectingConnection current = connection.orElseThrow();
        Future<?> loggedIn = logIn();
        current.run(RedisRequest.SET_NAME);
        loggedIn.onSuccess(answered -> currentReady.tryComplete());
    }

    private Future<?> logIn() {
        return RedisRequest.login(options.credentials())
                .map(login -> connection
                        .orElseThrow()
                        .run(List.of(login))
                        .onSuccess(replies -> loginRefused = replies.get(0).isError("WRONGPASS")))
                .orElse(Future.succeededFuture());
    }

    @Override
    public void onDisconnected() {
        ready = Promise.promise();
    }

    @Override
    public void onConnectFailed(ConnectFailure failure, Throwable cause) {
        // NodeConnection retries, and waiting callers time out.
    }

    @Override
    public boolean needsConnection() {
        return waitingCallers > 0;
    }
}
