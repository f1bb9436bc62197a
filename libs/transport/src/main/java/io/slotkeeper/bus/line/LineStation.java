package io.slotkeeper.bus.line;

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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;

/**
 * Manages the control connections of one process. It connects to the coordinators and, in a coordinator, accepts
 * incoming connections.
 */
public final class LineStation {
    private static final long DIAL_MILLIS = 100;
    /**
     * The dial interval while all known coordinators are connected. It bounds the delay until a new coordinator is
     * connected.
     */
    private static final long DIAL_AT_REST_MILLIS = 2 * Rhythm.AT_REST_MILLIS;

    /**
     * The idle timeout of an incoming connection, half a minute. An agent that was paused can then keep using its
     * connection, and it needs a lease immediately.
     */
    private static final int PATIENCE_TICKS = 100;
    /** The offset from the Hazelcast port to the control port. Redis derives its cluster bus port in the same way. */
    private static final int OFFSET = 10_000;

    private static final int LAST_PORT = 65_535;

    private final Vertx vertx;
    private final Optional<ClusterIdentity> identity;
    private final Context context;
    private final String process = UUID.randomUUID().toString();
    private final Switchboard switchboard;
    private Optional<NetServer> server = Optional.empty();
    private Optional<Dialer> dialer = Optional.empty();
    private final List<Rhythm> rhythms = new ArrayList<>();

    /** Creates a manager without mutual TLS, which trusts every process that connects. */
    public LineStation(Vertx vertx) {
        this(vertx, Optional.empty());
    }

    /**
     * Creates a manager. Until it listens or dials, it routes messages only within this process.
     *
     * @param vertx the instance whose event loop runs all connections
     * @param identity the certificates for mutual TLS; if empty, remote processes are not authenticated
     */
    public LineStation(Vertx vertx, Optional<ClusterIdentity> identity) {
        this.vertx = vertx;
        this.identity = identity;
        this.context = vertx.getOrCreateContext();
        this.switchboard = new Switchboard(context, process);
        context.runOnContext(v -> rhythms.add(Rhythm.join(vertx, Rhythm.AT_REST_MILLIS, switchboard::tick)));
    }

    /**
     * Returns the control port of a coordinator with the given Hazelcast port. The coordinator uses another port if
     * this one is taken.
     */
    public static int portFor(int clusterPort) {
        return clusterPort + OFFSET <= LAST_PORT ? clusterPort + OFFSET : clusterPort - OFFSET;
    }

    /** Returns the Vert.x instance whose event loop runs the connections. */
    public Vertx vertx() {
        return vertx;
    }

    /** Returns the messaging API of this process. */
    public Lines lines() {
        return switchboard;
    }

    /**
     * Starts accepting connections.
     *
     * @param wish the preferred port; if it is in use, any free port is chosen
     * @return the actual port
     */
    public Future<Integer> listen(String host, int wish) {
        Promise<Integer> port = Promise.promise();
        context.runOnContext(v -> listenAt(host, wish)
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
                .connectHandler(this::connected)
                .exceptionHandler(failure -> identity.ifPresent(own -> own.refused(failure)))
                .listen(port, host);
    }

    private void connected(NetSocket socket) {
        try {
            boolean agent = identity.isPresent() && identity.get().roleOf(socket) == ClusterRole.AGENT;
            switchboard.connected(
                    socket,
                    agent ? Rights.OF_AGENT : Rights.ALL,
                    PATIENCE_TICKS,
                    other -> !other.equals(process),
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
        context.runOnContext(v -> {
            dialer = Optional.of(new Dialer(vertx, identity, switchboard, process, coordinators));
            dialer.ifPresent(this::keepDialling);
        });
    }

    private void keepDialling(Dialer caller) {
        caller.tick();
        rhythms.add(Rhythm.start(vertx, () -> caller.isComplete() ? DIAL_AT_REST_MILLIS : DIAL_MILLIS, caller::tick));
    }

    /**
     * Closes all connections. Messages that are sent afterwards are lost. Must be called before the contexts of the
     * subscribers are closed.
     */
    public Future<Void> close() {
        Promise<Void> done = Promise.promise();
        context.runOnContext(v -> {
            rhythms.forEach(Rhythm::stop);
            dialer.ifPresent(Dialer::end);
            switchboard.close();
            server.map(NetServer::close).orElse(Future.succeededFuture()).onComplete(done);
        });
        return done.future();
    }
}
