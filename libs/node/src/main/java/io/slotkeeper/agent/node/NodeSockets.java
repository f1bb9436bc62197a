package io.slotkeeper.agent.node;

import io.slotkeeper.bus.HostNames;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.ConnectOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Opens raw connections to nodes for one task. The certificates are read once, for the first connection. Unix sockets
 * never use TLS. Runs on the agent's event loop.
 */
public final class NodeSockets {
    /** The TLS handshake timeout. A hung node never completes the handshake. */
    private static final int HANDSHAKE_TIMEOUT_MILLIS = 1500;

    /** The default connect timeout, which suits a network on which a failover takes a second. */
    private static final int CONNECT_TIMEOUT_MILLIS = 500;

    private final Vertx vertx;
    private final NetClient client;
    private final boolean encrypted;

    /** Creates the instance with a connect timeout of 500 ms. Opens no connection. */
    public NodeSockets(Vertx vertx, Optional<RedisTls> tls) {
        this(vertx, tls, CONNECT_TIMEOUT_MILLIS);
    }

    /** Creates the instance with the given connect timeout. Opens no connection. */
    public NodeSockets(Vertx vertx, Optional<RedisTls> tls, int connectMillis) {
        NetClientOptions options =
                new NetClientOptions().setTcpNoDelay(true).setTcpKeepAlive(true).setConnectTimeout(connectMillis);
        // Discard unsent data on close. Otherwise the kernel keeps retransmitting, and a recovered network could
        // deliver a minute-old EXEC.
        options.setSoLinger(0);
        options.setSslHandshakeTimeout(HANDSHAKE_TIMEOUT_MILLIS).setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS);
        this.client =
                vertx.createNetClient(tls.map(files -> files.secure(options)).orElse(options));
        this.vertx = vertx;
        this.encrypted = tls.isPresent();
    }

    /** Opens a connection. */
    public Future<NetSocket> connect(RedisAddress address) {
        return HostNames.SYSTEM
                .resolve(vertx, address.toSocketAddress())
                .compose(remote -> client.connect(
                        new ConnectOptions().setRemoteAddress(remote).setSsl(encrypted && !address.isUnix())));
    }

    /** Closes all connections and discards data that has not left this host yet. */
    public Future<Void> close() {
        return client.close();
    }
}
