package io.slotkeeper.agent.node;

import io.slotkeeper.agent.RedisAddress;
import io.slotkeeper.agent.RedisTls;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.ConnectOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Bare connections to nodes for one piece of work: certificates are read once, at the first of them. A unix socket is never
 * encrypted. All on the agent's event loop.
 */
public final class NodeSockets {
    /** A node that hangs shakes no hands. */
    private static final int HANDSHAKE_MILLIS = 1500;

    /** A node on a network where failovers take a second. */
    private static final int CONNECT_MILLIS = 500;

    private final NetClient client;
    private final boolean encrypted;

    /** Opens nothing yet; a connection may take half a second to come about. */
    public NodeSockets(Vertx vertx, Optional<RedisTls> tls) {
        this(vertx, tls, CONNECT_MILLIS);
    }

    /** Opens nothing yet. */
    public NodeSockets(Vertx vertx, Optional<RedisTls> tls, int connectMillis) {
        NetClientOptions options = new NetClientOptions().setTcpNoDelay(true).setConnectTimeout(connectMillis);
        // Else the kernel goes on sending what was given up, and a link that is back delivers an EXEC of a minute ago.
        options.setSoLinger(0);
        options.setSslHandshakeTimeout(HANDSHAKE_MILLIS).setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS);
        this.client =
                vertx.createNetClient(tls.map(files -> files.secure(options)).orElse(options));
        this.encrypted = tls.isPresent();
    }

    /** Opens a connection. */
    public Future<NetSocket> connect(RedisAddress address) {
        return client.connect(new ConnectOptions()
                .setRemoteAddress(address.toSocketAddress())
                .setSsl(encrypted && !address.isUnix()));
    }

    /** Closes all of them; what has not left this host yet is dropped. */
    public Future<Void> close() {
        return client.close();
    }
}
