package io.slotkeeper.bus.line;

import io.slotkeeper.bus.access.ClusterIdentity;
import io.slotkeeper.bus.access.ClusterRole;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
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
 * may belong to this process. Runs on the context of the {@link Switchboard}.
 */
final class Dialer {
    private static final Logger LOG = LoggerFactory.getLogger(Dialer.class);
    private static final int CONNECT_TIMEOUT_MILLIS = 500;
    private static final long REDIAL_MILLIS = 100;
    /**
     * The idle timeout of an outgoing connection, a little more than a second. It can be short because this side can
     * reconnect.
     */
    private static final int PATIENCE_TICKS = 4;
    /**
     * The idle timeout for a coordinator that accepts connections but sends nothing. That coordinator is starved of
     * CPU, and frequent reconnects would only add to its load.
     */
    private static final int PATIENCE_WITH_THE_SLOW_TICKS = 10;
    /**
     * The backoff after a connection closed without a greeting. Another program may be listening there, or the
     * coordinator is not reading.
     */
    private static final int REST_TICKS = 10;
    /**
     * The number of connections without a greeting after which a warning is logged. One or two are normal while a
     * coordinator shuts down.
     */
    private static final int REBUFFS = 3;

    private final Optional<ClusterIdentity> identity;
    private final Vertx vertx;
    private final Switchboard switchboard;
    private final Supplier<Set<SocketAddress>> coordinators;
    private final NetClient client;
    private final Map<SocketAddress, Attempt> attempts = new HashMap<>();
    /** The IDs of the processes that need no further connection. */
    private final Set<String> reached = new HashSet<>();

    private boolean complete;
    private boolean ended;

    /** The connection state of one address. */
    private static final class Attempt {
        private boolean open;
        private int restTicks;
        /** Whether the last connection was lost and no connection attempt has failed since. */
        private boolean silent;

        private String process = "";
        private int rebuffs;
    }

    /**
     * Creates a dialer. It connects only when {@link #tick} is called.
     *
     * @param identity the certificates for mutual TLS
     * @param process the ID of this process
     * @param coordinators supplies the currently known addresses of the coordinators
     */
    Dialer(
            Vertx vertx,
            Optional<ClusterIdentity> identity,
            Switchboard switchboard,
            String process,
            Supplier<Set<SocketAddress>> coordinators) {
        this.identity = identity;
        this.vertx = vertx;
        this.switchboard = switchboard;
        this.coordinators = coordinators;
        NetClientOptions plain =
                new NetClientOptions().setConnectTimeout(CONNECT_TIMEOUT_MILLIS).setTcpNoDelay(true);
        this.client = vertx.createNetClient(
                identity.map(own -> own.secure(plain, ClusterRole.COORDINATOR)).orElse(plain));
        reached.add(process);
    }

    /** Stops opening connections. */
    void end() {
        ended = true;
    }

    /** Returns whether every address that was known at the last tick is connected. */
    boolean isComplete() {
        return complete;
    }

    /** Connects to every coordinator that has no connection. Must be called periodically. */
    void tick() {
        if (ended) {
            return;
        }
        complete = true;
        for (SocketAddress address : coordinators.get()) {
            Attempt attempt = attempts.computeIfAbsent(address, a -> new Attempt());
            if (attempt.open || reached.contains(attempt.process)) {
                complete = complete && !attempt.process.isEmpty();
                continue;
            }
            complete = false;
            if (attempt.restTicks > 0) {
                attempt.restTicks--;
            } else {
                dial(address, attempt);
            }
        }
    }

    private void dial(SocketAddress address, Attempt attempt) {
        attempt.open = true;
        attempt.process = "";
        int patience = attempt.silent ? PATIENCE_WITH_THE_SLOW_TICKS : PATIENCE_TICKS;
        client.connect(address)
                .onSuccess(socket -> {
                    Optional<SSLSession> session = Optional.ofNullable(socket.sslSession());
                    switchboard.connected(
                            socket, Rights.ALL, patience, process -> introduced(address, attempt, process), () -> {
                                // A resumed session would present the old certificate, which may no longer be valid.
                                session.ifPresent(SSLSession::invalidate);
                                closed(address, attempt);
                            });
                })
                .onFailure(e -> {
                    LOG.trace("No coordinator at {}: {}", address, e.getMessage());
                    identity.ifPresent(own -> own.refused(e));
                    attempt.open = false;
                    attempt.silent = false;
                });
    }

    private boolean introduced(SocketAddress address, Attempt attempt, String process) {
        boolean wanted = reached.add(process);
        if (wanted) {
            LOG.debug("Connected to the coordinator at {}", address);
        } else {
            // The existing connection to that process covers this address too.
            attempt.open = false;
        }
        attempt.process = process;
        attempt.rebuffs = 0;
        return wanted;
    }

    private void closed(SocketAddress address, Attempt attempt) {
        if (!attempt.open) {
            return;
        }
        attempt.open = false;
        attempt.silent = !attempt.silent;
        if (attempt.process.isEmpty()) {
            attempt.restTicks = REST_TICKS;
            attempt.rebuffs++;
            if (attempt.rebuffs == REBUFFS && identity.isEmpty()) {
                LOG.warn(
                        "{} accepts connections but does not respond as a coordinator. Either"
                                + " another program listens there, or the coordinator requires a certificate"
                                + " (--cluster-ca-file, --cluster-cert-file, --cluster-key-file).",
                        address);
            }
        } else {
            LOG.debug("Lost the connection to the coordinator at {}", address);
            reached.remove(attempt.process);
            attempt.process = "";
            // Reconnect after a delay, because the coordinator may be closing every connection that it accepts.
            vertx.setTimer(REDIAL_MILLIS, timer -> tick());
        }
    }
}
