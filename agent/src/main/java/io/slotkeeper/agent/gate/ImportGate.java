package io.slotkeeper.agent.gate;

import io.slotkeeper.agent.AgentEndpoints;
import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeSockets;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.RedisTls;
import io.slotkeeper.core.slot.KeySlot;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts connections from source nodes that migrate keys to the node, and relays them to the node. The gate does no
 * authentication: the source sends its password to the node. Runs on the agent's event loop.
 *
 * <p>With TLS, a source presents its certificate to the gate as it would to the node. An agent without its own
 * certificate has no gate, and sources then connect to the node directly.
 */
public final class ImportGate {
    /**
     * The error for a key whose copy on the node is stale; the source's agent then deletes that copy. The code is
     * {@code IOERR} because agents of earlier releases retry with {@code REPLACE} after any {@code IOERR}.
     */
    public static final String STALE_COPY = "IOERR the target holds a stale copy of the key";

    private static final Logger LOG = LoggerFactory.getLogger(ImportGate.class);
    private static final int CONNECT_TIMEOUT_MILLIS = 300;

    private final Vertx vertx;
    private final AgentEndpoints endpoints;
    private final RedisAddress node;
    private final Optional<RedisTls> tls;
    private final NodeCommands commands;
    private final RecentImports recentImports = new RecentImports();
    private final Set<ImportSession> sessions = new HashSet<>();
    private Optional<NetServer> server = Optional.empty();

    /** Allocated on first use, because most agents never import a key through the gate. */
    private int[] newest = {};

    private int connections;

    /**
     * Creates the gate without listening.
     *
     * @param commands a separate connection to the node, for the gate's own queries
     */
    public ImportGate(Vertx vertx, AgentOptions options, NodeCommands commands) {
        this.vertx = vertx;
        this.endpoints = options.endpoints();
        this.node = options.redis();
        this.tls = options.tls();
        this.commands = commands;
    }

    /** Starts accepting connections. */
    public Future<Void> start() {
        if (tls.filter(files -> files.identity().isEmpty()).isPresent()) {
            LOG.info(
                    "The migration port is disabled because the agent has no TLS certificate; migrated keys are sent directly to the node");
            return Future.succeededFuture();
        }
        return vertx.createNetServer(options())
                .connectHandler(this::onConnection)
                .exceptionHandler(this::onConnectFailure)
                .listen(endpoints.importPort(), endpoints.host())
                .onSuccess(listening -> server = Optional.of(listening))
                .<Void>mapEmpty()
                .recover(bindFailure -> Future.failedFuture(new IllegalStateException(
                        "the agent's port " + endpoints.importPort() + " for key migration cannot be used on "
                                + endpoints.host() + " (" + bindFailure.getMessage()
                                + "); give another --migration-port",
                        bindFailure)));
    }

    /** Stops accepting connections. */
    public Future<Void> stop() {
        return server.map(NetServer::close).orElse(Future.succeededFuture());
    }

    /** Returns the listening port; 0 if the gate is not listening yet. */
    public int port() {
        return server.map(NetServer::actualPort).orElse(0);
    }

    private NetServerOptions options() {
        NetServerOptions plain = new NetServerOptions().setTcpNoDelay(true);
        return tls.map(files -> files.secure(plain)).orElse(plain);
    }

    /** Reloads the certificates after a failed connection, because they may have been replaced. The source retries. */
    private void onConnectFailure(Throwable failure) {
        LOG.debug("A source could not connect: {}", failure.getMessage());
        if (tls.isPresent()) {
            server.ifPresent(listening -> listening
                    .updateSSLOptions(options().getSslOptions(), true)
                    .onFailure(e -> LOG.warn("The TLS certificates cannot be read: {}", e.getMessage())));
        }
    }

    /** Completes when the node has executed every command that any connection has delivered so far. */
    private Future<?> drained() {
        return Future.join(sessions.stream().map(ImportSession::drained).toList());
    }

    private void onConnection(NetSocket source) {
        source.pause();
        int connection = ++connections;
        NodeSockets sockets = new NodeSockets(vertx, tls, CONNECT_TIMEOUT_MILLIS);
        sockets.connect(node)
                .onSuccess(target -> {
                    ImportSession session = new ImportSession(
                            source, target, commands, recentImports, key -> tryAdmit(connection, key), this::drained);
                    sessions.add(session);
                    session.start().onComplete(ended -> {
                        sessions.remove(session);
                        sockets.close();
                    });
                })
                .onFailure(e -> {
                    LOG.debug("Cannot connect to the node to relay migrated keys: {}", e.getMessage());
                    sockets.close();
                    source.close();
                });
    }

    /**
     * Tracks the newest connection that has delivered keys for each slot. A slot has one source, which uses one connection
     * until a request times out and it opens another.
     *
     * <p>Data written to the old connection may arrive much later. By then the source has deleted those keys, and clients
     * may have changed them.
     *
     * <p>Records that a connection delivers a key, and returns whether it is the newest connection for the key's slot.
     */
    boolean tryAdmit(int connection, Buffer key) {
        if (newest.length == 0) {
            newest = new int[KeySlot.SLOTS];
        }
        int slot = KeySlot.of(key.getBytes());
        newest[slot] = Math.max(newest[slot], connection);
        return newest[slot] == connection;
    }
}
