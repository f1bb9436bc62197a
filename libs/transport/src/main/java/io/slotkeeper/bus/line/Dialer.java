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
 * Keeps one line open to each coordinator that it is told of. A coordinator may be known by several addresses, and one of them may
 * be this process. All on the switchboard's context.
 */
final class Dialer {
    private static final Logger LOG = LoggerFactory.getLogger(Dialer.class);
    private static final int CONNECT_TIMEOUT_MILLIS = 500;
    private static final long REDIAL_MILLIS = 100;
    /** Little more than a second: whoever dials can dial again. */
    private static final int PATIENCE_TICKS = 4;
    /** The other end takes connections and says nothing: it has no processor, and to dial again would only cost it more. */
    private static final int PATIENCE_WITH_THE_SLOW_TICKS = 10;
    /** Something else listens there, or nobody reads. */
    private static final int REST_TICKS = 10;
    /** Once or twice may be chance: the coordinator was ending. */
    private static final int REBUFFS = 3;

    private final Optional<ClusterIdentity> identity;
    private final Vertx vertx;
    private final Switchboard switchboard;
    private final Supplier<Set<SocketAddress>> coordinators;
    private final NetClient client;
    private final Map<SocketAddress, Attempt> attempts = new HashMap<>();
    /** Processes that need no further line. */
    private final Set<String> reached = new HashSet<>();

    private boolean complete;
    private boolean ended;

    /** What is known of one address. */
    private static final class Attempt {
        private boolean open;
        private int restTicks;
        /** The last line was lost, and no attempt has failed since. */
        private boolean silent;

        private String process = "";
        private int rebuffs;
    }

    /**
     * Dials nobody yet.
     *
     * @param identity by which it knows coordinators
     * @param process the id of this one
     * @param coordinators where they can be reached as far as is known now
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

    /** Dials nobody any more. */
    void end() {
        ended = true;
    }

    /** Whether there is a line to everybody that it was told of last. */
    boolean isComplete() {
        return complete;
    }

    /** Dials whoever is not connected; to be called in a steady rhythm. */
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
                                // To go on with it would show the certificate of then, which may count no more.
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
            // The line that there is already stands for this address, too.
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
                        "{} takes connections and says nothing that a coordinator says: something else listens there, or it wants"
                                + " a certificate (--cluster-ca-file, --cluster-cert-file, --cluster-key-file).",
                        address);
            }
        } else {
            LOG.debug("The line to the coordinator at {} is lost", address);
            reached.remove(attempt.process);
            attempt.process = "";
            // Not at once: the other end may close every line that it takes.
            vertx.setTimer(REDIAL_MILLIS, timer -> tick());
        }
    }
}
