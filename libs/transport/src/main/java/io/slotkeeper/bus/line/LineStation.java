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

/** The lines of one process: a port where coordinators take them, and the search for other coordinators. */
public final class LineStation {
    private static final long DIAL_MILLIS = 100;
    /** While there is a line to everybody: how soon one to a coordinator is opened that has just come. */
    private static final long DIAL_AT_REST_MILLIS = 2 * Rhythm.AT_REST_MILLIS;

    /** Half a minute: an agent that was paused goes on with its line, and needs its lease at once. */
    private static final int PATIENCE_TICKS = 100;
    /** As Redis derives the port of its cluster bus. */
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

    /** Lines that are open to everybody who reaches them. */
    public LineStation(Vertx vertx) {
        this(vertx, Optional.empty());
    }

    /**
     * Connects what is served within this process and nobody else yet.
     *
     * @param vertx whose event loop carries all lines
     * @param identity by which the ends of each line know each other; absent: they believe what they are told
     */
    public LineStation(Vertx vertx, Optional<ClusterIdentity> identity) {
        this.vertx = vertx;
        this.identity = identity;
        this.context = vertx.getOrCreateContext();
        this.switchboard = new Switchboard(context, process);
        context.runOnContext(v -> rhythms.add(Rhythm.join(vertx, Rhythm.AT_REST_MILLIS, switchboard::tick)));
    }

    /** Where a coordinator with that cluster port takes lines, unless something else has the port. */
    public static int portFor(int clusterPort) {
        return clusterPort + OFFSET <= LAST_PORT ? clusterPort + OFFSET : clusterPort - OFFSET;
    }

    /** Whose event loop carries the lines. */
    public Vertx vertx() {
        return vertx;
    }

    /** What the process sends and serves. */
    public Lines lines() {
        return switchboard;
    }

    /**
     * Takes lines of others.
     *
     * @param wish the port; another free one is taken when somebody has it
     * @return the port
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
     * Keeps a line open to each coordinator from now on.
     *
     * @param coordinators where they can be reached as far as is known; asked up to ten times a second on the event loop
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

    /** Closes all lines; whatever is sent from now on is lost. To be called before the contexts of those who listen end. */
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
