package io.slotkeeper.bus.connection;

import io.slotkeeper.bus.access.ClusterIdentity;
import io.slotkeeper.bus.access.ClusterRole;
import io.slotkeeper.core.protocol.AgentScope;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one control connection open to each known coordinator. A coordinator may have several addresses, and an address
 * may belong to this process. Runs on the context of the {@link MessageRouter}.
 */
final class Dialer {
    private static final Logger LOG = LoggerFactory.getLogger(Dialer.class);

    private static final long DIAL_MILLIS = 100;
    /**
     * The dial interval while all known coordinators are connected. It bounds the delay until a new coordinator is
     * connected.
     */
    private static final long IDLE_DIAL_MILLIS = 2 * PeriodicTimer.IDLE_INTERVAL_MILLIS;

    private static final int CONNECT_TIMEOUT_MILLIS = 500;
    private static final long REDIAL_MILLIS = 100;
    /**
     * The idle timeout of an outgoing connection, a little more than a second. It can be short because this side can
     * reconnect.
     */
    private static final int IDLE_TIMEOUT_TICKS = 4;
    /**
     * The idle timeout for a coordinator that accepts connections but sends nothing. That coordinator is starved of
     * CPU, and frequent reconnects would only add to its load.
     */
    private static final int SLOW_IDLE_TIMEOUT_TICKS = 10;
    /**
     * The backoff after a connection closed without a greeting. Another program may be listening there, or the
     * coordinator is not reading.
     */
    private static final int BACKOFF_TICKS = 10;
    /**
     * The number of connections without a greeting after which a warning is logged. One or two are normal while a
     * coordinator shuts down.
     */
    private static final int FAILED_GREETINGS_BEFORE_WARNING = 3;

    private final Optional<ClusterIdentity> identity;
    private final Vertx vertx;
    private final MessageRouter router;
    private final Supplier<Set<SocketAddress>> coordinators;
    private final NetClient client;
    private final PeriodicTimer timer;
    private final Map<SocketAddress, Attempt> attempts = new HashMap<>();
    /** The IDs of the processes that need no further connection. */
    private final Set<String> connectedProcesses = new HashSet<>();

    private boolean allConnected;
    private boolean stopped;

    /** The connection state of one address. */
    private static final class Attempt {
        private boolean open;
        private int backoffTicks;
        /** Whether the last connection was lost and no connection attempt has failed since. */
        private boolean silent;

        private String processId = "";
        private int failedGreetings;

        private Optional<NetSocket> socket = Optional.empty();

        /** The limits of the certificate with which the connection was opened. */
        private Optional<AgentScope> scope = Optional.empty();
    }

    /**
     * Starts dialing.
     *
     * @param identity the certificates for mutual TLS
     * @param processId the ID of this process
     * @param coordinators supplies the currently known addresses of the coordinators
     */
    Dialer(
            Vertx vertx,
            Optional<ClusterIdentity> identity,
            MessageRouter router,
            String processId,
            Supplier<Set<SocketAddress>> coordinators) {
        this.identity = identity;
        this.vertx = vertx;
        this.router = router;
        this.coordinators = coordinators;
        NetClientOptions plain =
                new NetClientOptions().setConnectTimeout(CONNECT_TIMEOUT_MILLIS).setTcpNoDelay(true);
        this.client = vertx.createNetClient(
                identity.map(own -> own.secure(plain, ClusterRole.COORDINATOR)).orElse(plain));
        connectedProcesses.add(processId);
        tick();
        timer = PeriodicTimer.start(vertx, () -> allConnected ? IDLE_DIAL_MILLIS : DIAL_MILLIS, this::tick);
    }

    /** Stops opening connections. */
    void stop() {
        stopped = true;
        timer.stop();
    }

    /** Connects to every coordinator that has no connection. */
    private void tick() {
        if (stopped) {
            return;
        }
        allConnected = true;
        for (SocketAddress address : coordinators.get()) {
            Attempt attempt = attempts.computeIfAbsent(address, a -> new Attempt());
            if (!attempt.scope.equals(scope())) {
                // A coordinator applies the limits of a certificate for as long as the connection lasts.
                attempt.socket.ifPresent(NetSocket::close);
                attempt.socket = Optional.empty();
            }
            if (attempt.open || connectedProcesses.contains(attempt.processId)) {
                allConnected = allConnected && !attempt.processId.isEmpty();
                continue;
            }
            allConnected = false;
            if (attempt.backoffTicks > 0) {
                attempt.backoffTicks--;
            } else {
                dial(address, attempt);
            }
        }
    }

    private Optional<AgentScope> scope() {
        return identity.flatMap(ClusterIdentity::scope);
    }

    private void dial(SocketAddress address, Attempt attempt) {
        attempt.scope = scope();
        attempt.open = true;
        attempt.processId = "";
        int idleTimeoutTicks = attempt.silent ? SLOW_IDLE_TIMEOUT_TICKS : IDLE_TIMEOUT_TICKS;
        client.connect(address)
                .onSuccess(socket -> {
                    attempt.socket = Optional.of(socket);
                    Optional<SSLSession> session = Optional.ofNullable(socket.sslSession());
                    router.addConnection(
                            socket,
                            RemotePermissions.ALL,
                            idleTimeoutTicks,
                            processId -> onGreeting(address, attempt, processId),
                            () -> {
                                // A resumed session would present the old certificate, which may no longer be valid.
                                session.ifPresent(SSLSession::invalidate);
                                onClosed(address, attempt);
                            });
                })
                .onFailure(e -> {
                    LOG.trace("No coordinator at {}: {}", address, e.getMessage());
                    identity.ifPresent(own -> own.onHandshakeFailure(e));
                    attempt.open = false;
                    attempt.silent = false;
                });
    }

    private boolean onGreeting(SocketAddress address, Attempt attempt, String processId) {
        boolean isNew = connectedProcesses.add(processId);
        if (isNew) {
            LOG.debug("Connected to the coordinator at {}", address);
        } else {
            // The existing connection to that process covers this address too.
            attempt.open = false;
        }
        attempt.processId = processId;
        attempt.failedGreetings = 0;
        return isNew;
    }

    private void onClosed(SocketAddress address, Attempt attempt) {
        if (!attempt.open) {
            return;
        }
        attempt.open = false;
        attempt.silent = !attempt.silent;
        if (attempt.processId.isEmpty()) {
            attempt.backoffTicks = BACKOFF_TICKS;
            attempt.failedGreetings++;
            if (attempt.failedGreetings == FAILED_GREETINGS_BEFORE_WARNING && identity.isEmpty()) {
                LOG.warn(
                        "{} accepts connections but does not respond as a coordinator. Either"
                                + " another program listens there, or the coordinator requires a certificate"
                                + " (--cluster-ca-file, --cluster-cert-file, --cluster-key-file).",
                        address);
            }
        } else {
            LOG.debug("Lost the connection to the coordinator at {}", address);
            connectedProcesses.remove(attempt.processId);
            attempt.processId = "";
            // Reconnect after a delay, because the coordinator may be closing every connection that it accepts.
            vertx.setTimer(REDIAL_MILLIS, _ -> tick());
        }
    }
}
