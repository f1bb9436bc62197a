package io.slotkeeper.bus.connection;

import io.slotkeeper.bus.access.ClusterIdentity;
import io.slotkeeper.bus.access.ClusterRole;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;

/**
 * Manages the control connections of one process. It connects to the coordinators and, in a coordinator, accepts
 * incoming connections.
 */
public final class ConnectionManager {

    /**
     * The idle timeout of an incoming connection, half a minute. An agent that was paused can then keep using its
     * connection, and it needs a lease immediately.
     */
    private static final int IDLE_TIMEOUT_TICKS = 100;
    /** The offset from the Hazelcast port to the control port. Redis derives its cluster bus port in the same way. */
    private static final int PORT_OFFSET = 10_000;

    private static final int MAX_PORT = 65_535;

    private final Vertx vertx;
    private final Optional<ClusterIdentity> identity;
    private final Context context;
    private final String processId = UUID.randomUUID().toString();
    private final MessageRouter router;
    private Optional<NetServer> server = Optional.empty();
    private Optional<Dialer> dialer = Optional.empty();
    private PeriodicTimer ticks;

    /** Creates a manager without mutual TLS, which trusts every process that connects. */
    public ConnectionManager(Vertx vertx) {
        this(vertx, Optional.empty());
    }

    /**
     * Creates a manager. Until it listens or dials, it routes messages only within this process.
     *
     * @param vertx the instance whose event loop runs all connections
     * @param identity the certificates for mutual TLS; if empty, remote processes are not authenticated
     */
    public ConnectionManager(Vertx vertx, Optional<ClusterIdentity> identity) {
        this.vertx = vertx;
        this.identity = identity;
        this.context = vertx.getOrCreateContext();
        this.router = new MessageRouter(context, processId);
        context.runOnContext(
                _ -> ticks = PeriodicTimer.startAligned(vertx, PeriodicTimer.IDLE_INTERVAL_MILLIS, router::tick));
    }

    /**
     * Returns the control port of a coordinator with the given Hazelcast port. The coordinator uses another port if
     * this one is taken.
     */
    public static int controlPortFor(int clusterPort) {
        return clusterPort + PORT_OFFSET <= MAX_PORT ? clusterPort + PORT_OFFSET : clusterPort - PORT_OFFSET;
    }

    /** Returns the Vert.x instance whose event loop runs the connections. */
    public Vertx vertx() {
        return vertx;
    }

    /** Returns the messaging API of this process. */
    public MessageTransport transport() {
        return router;
    }

    /**
     * Starts accepting connections.
     *
     * @param preferredPort the preferred port; if it is in use, any free port is chosen
     * @return the actual port
     */
    public Future<Integer> listen(String host, int preferredPort) {
        Promise<Integer> port = Promise.promise();
        context.runOnContext(v -> listenAt(host, preferredPort)
                .recover(taken -> listenAt(host, 0))
                .onSuccess(listening -> server = Optional.of(listening))
                .map(NetServer::actualPort)
                .onComplete(port));
        return port.future();
    }

    private Future<NetServer> listenAt(String host, int port) {
        NetServerOptions plain = new NetServerOptions().setTcpNoDelay(true);
        return vertx.createNetServer(identity.map(own -> own.secure(plain, ClusterRole.AGENT))
                        .orElse(plain))
                .connectHandler(this::onConnected)
                .exceptionHandler(failure -> identity.ifPresent(own -> own.onHandshakeFailure(failure)))
                .listen(port, host);
    }

    private void onConnected(NetSocket socket) {
        try {
            boolean agent = identity.isPresent() && identity.get().roleOf(socket) == ClusterRole.AGENT;
            router.addConnection(
                    socket,
                    agent ? new RemotePermissions(true, ClusterIdentity.scopeOf(socket)) : RemotePermissions.ALL,
                    IDLE_TIMEOUT_TICKS,
                    other -> !other.equals(processId),
                    () -> {});
        } catch (SSLException e) {
            socket.close();
        }
    }

    /**
     * Starts keeping a connection open to each coordinator.
     *
     * @param coordinators supplies the currently known addresses; called on the event loop up to ten times per second
     */
    public void dial(Supplier<Set<SocketAddress>> coordinators) {
        context.runOnContext(_ -> dialer = Optional.of(new Dialer(vertx, identity, router, processId, coordinators)));
    }

    /**
     * Closes all connections. Messages that are sent afterwards are lost. Must be called before the contexts of the
     * subscribers are closed.
     */
    public Future<Void> close() {
        Promise<Void> done = Promise.promise();
        context.runOnContext(v -> {
            ticks.stop();
            dialer.ifPresent(Dialer::stop);
            router.close();
            server.map(NetServer::close).orElse(Future.succeededFuture()).onComplete(done);
        });
        return done.future();
    }
}
