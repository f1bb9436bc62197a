package io.slotkeeper.agent.gate;

import io.slotkeeper.agent.AgentEndpoints;
import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.RedisAddress;
import io.slotkeeper.agent.RedisTls;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeSockets;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the connections of sources that migrate keys to the node. Logs in nobody by itself: the source sends the password to
 * the node. All on the agent's event loop.
 *
 * <p>With TLS a source shows its certificate here, as it would to the node. An agent without one of its own has no gate: sources
 * talk to the node itself then.
 */
public final class ImportGate {
    /**
     * The error for a key whose copy on the node is stale; the source's agent deletes that copy. Agents of earlier releases retry with
     * {@code REPLACE} after any {@code IOERR}, so the error has that code.
     */
    public static final String STALE_COPY = "IOERR the target holds a stale copy of the key";

    private static final Logger LOG = LoggerFactory.getLogger(ImportGate.class);
    private static final int CONNECT_MILLIS = 300;

    private final Vertx vertx;
    private final AgentEndpoints serving;
    private final RedisAddress node;
    private final Optional<RedisTls> tls;
    private final NodeCommands commands;
    private final KnownCopies copies = new KnownCopies();
    private final SlotSenders senders = new SlotSenders();
    private final Set<ImportSession> sessions = new HashSet<>();
    private Optional<NetServer> server = Optional.empty();

    /**
     * Listens to nobody yet.
     *
     * @param commands another connection to the node, for the gate's own questions
     */
    public ImportGate(Vertx vertx, AgentOptions options, NodeCommands commands) {
        this.vertx = vertx;
        this.serving = options.serving();
        this.node = options.redis();
        this.tls = options.tls();
        this.commands = commands;
    }

    /** Takes connections. */
    public Future<Void> start() {
        if (tls.filter(files -> files.identity().isEmpty()).isPresent()) {
            LOG.info("Without a certificate of its own the agent takes in no keys: they are sent to the node itself");
            return Future.succeededFuture();
        }
        return vertx.createNetServer(options())
                .connectHandler(this::connected)
                .exceptionHandler(this::refused)
                .listen(serving.importPort(), serving.host())
                .onSuccess(listening -> server = Optional.of(listening))
                .<Void>mapEmpty()
                .recover(taken -> Future.failedFuture(new IllegalStateException(
                        "the agent's port " + serving.importPort() + " for keys cannot be used on " + serving.host()
                                + " (" + taken.getMessage() + "); give another --import-port",
                        taken)));
    }

    /** Takes no more connections. */
    public Future<Void> stop() {
        return server.map(NetServer::close).orElse(Future.succeededFuture());
    }

    /** Where it takes connections, 0 before it does. */
    public int port() {
        return server.map(NetServer::actualPort).orElse(0);
    }

    private NetServerOptions options() {
        NetServerOptions plain = new NetServerOptions().setTcpNoDelay(true);
        return tls.map(files -> files.secure(plain)).orElse(plain);
    }

    /** Certificates may have been replaced since they were read: the source tries again. */
    private void refused(Throwable failure) {
        LOG.debug("A source could not connect: {}", failure.getMessage());
        if (tls.isPresent()) {
            server.ifPresent(listening -> listening
                    .updateSSLOptions(options().getSslOptions(), true)
                    .onFailure(e -> LOG.warn("The certificates for TLS cannot be read: {}", e.getMessage())));
        }
    }

    /** Completes when the node has executed all that any connection has delivered so far. */
    private Future<?> drained() {
        return Future.join(sessions.stream().map(ImportSession::drained).toList());
    }

    private void connected(NetSocket source) {
        source.pause();
        int connection = senders.next();
        Predicate<Buffer> current = key -> senders.admits(connection, key);
        NodeSockets sockets = new NodeSockets(vertx, tls, CONNECT_MILLIS);
        sockets.connect(node)
                .onSuccess(target -> {
                    ImportSession session = new ImportSession(source, target, commands, copies, current, this::drained);
                    sessions.add(session);
                    session.start().onComplete(ended -> {
                        sessions.remove(session);
                        sockets.close();
                    });
                })
                .onFailure(e -> {
                    LOG.debug("The node cannot take keys: {}", e.getMessage());
                    sockets.close();
                    source.close();
                });
    }
}
