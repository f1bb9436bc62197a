package io.slotkeeper.agent.node;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.AgentTiming;
import io.slotkeeper.agent.Credentials;
import io.slotkeeper.agent.RedisAddress;
import io.slotkeeper.agent.RedisTls;
import io.slotkeeper.bus.line.TimeLimit;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/**
 * A second connection to the node for what takes long: heartbeats, fences and promotions must not stand behind it. Opened
 * only while somebody waits for it: when the node has died, the processor belongs to the failover. All on the agent's event loop.
 */
public final class SideConnection implements NodeCommands, NodeConnection.Listener {
    private final Vertx vertx;
    private final RedisAddress address;
    private final Optional<RedisTls> tls;
    private final AgentTiming timing;
    private final Optional<Credentials> credentials;
    private Optional<NodeConnection> connection = Optional.empty();
    private Promise<Void> ready = Promise.promise();
    private int waiting;
    private boolean refused;

    /** To the agent's own node. Opens nothing yet. */
    public SideConnection(Vertx vertx, AgentOptions options) {
        this(vertx, options, options.redis());
    }

    /** To another node, which takes the same credentials. Opens nothing yet. */
    public SideConnection(Vertx vertx, AgentOptions options, RedisAddress address) {
        this.vertx = vertx;
        this.address = address;
        this.tls = options.tls();
        this.timing = options.timing();
        this.credentials = options.credentials();
    }

    @Override
    public Future<List<NodeReply>> run(List<Request> requests) {
        return open().compose(open -> open.run(requests));
    }

    /** Succeeds when it is open, and sends no command. */
    public Future<Void> prepare() {
        return open().mapEmpty();
    }

    private Future<NodeConnection> open() {
        if (ready.future().succeeded()) {
            if (refused) {
                // The server may know the password by now, or the agent have another. What follows stands behind it.
                logIn();
            }
            return Future.succeededFuture(connection.orElseThrow());
        }
        if (connection.isEmpty()) {
            connection = Optional.of(new NodeConnection(vertx, address, tls, timing, this));
        }
        waiting++;
        connection.get().open();
        long patience = timing.connectTimeout().toMillis();
        return TimeLimit.within(vertx, patience, ready.future())
                .andThen(ended -> waiting--)
                .map(v -> connection.orElseThrow())
                .recover(e -> Future.failedFuture(
                        e instanceof TimeoutException
                                ? new NodeLostException(
                                        false, "no second connection to the node within " + patience + " ms")
                                : e));
    }

    /** Closes it; the next use opens another. */
    public Future<Void> close() {
        Future<Void> closed = connection.map(NodeConnection::close).orElse(Future.succeededFuture());
        connection = Optional.empty();
        ready = Promise.promise();
        return closed;
    }

    @Override
    public void connected() {
        Promise<Void> mine = ready;
        logIn().onSuccess(answered -> mine.tryComplete());
    }

    private Future<?> logIn() {
        return NodeRequests.login(credentials)
                .map(login -> connection
                        .orElseThrow()
                        .run(List.of(login))
                        .onSuccess(replies -> refused = replies.get(0).isError("WRONGPASS")))
                .orElse(Future.succeededFuture());
    }

    @Override
    public void broken() {
        ready = Promise.promise();
    }

    @Override
    public void failed(ConnectFailure failure, Throwable cause) {
        // It is tried again; who waits gives up in time.
    }

    @Override
    public boolean needsConnection() {
        return waiting > 0;
    }
}
