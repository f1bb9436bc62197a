package io.slotkeeper.agent.guard;

import io.slotkeeper.agent.AgentEndpoints;
import io.slotkeeper.bus.HostNames;
import io.slotkeeper.bus.access.ClusterRole;
import io.slotkeeper.bus.connection.Framing;
import io.slotkeeper.bus.connection.Pace;
import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.LeasePeer;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.PeerLeaseReply;
import io.slotkeeper.core.protocol.PeerLeaseRequest;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.ConnectOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends and serves peer lease requests over direct connections between agents. Peer leases are needed exactly when no
 * coordinator is reachable, so the coordinator connections cannot be used.
 *
 * <p>A connection is reused, because a TLS handshake for each request would overload a host with many primaries. One that awaits a reply is
 * not, so a connection that a partition has broken delays only one request. Runs on the agent's event loop.
 */
final class PeerLeaseTransport {
    private static final Logger LOG = LoggerFactory.getLogger(PeerLeaseTransport.class);

    private static final int CONNECT_TIMEOUT_MILLIS = 10_000;
    private static final int MAX_MESSAGE_BYTES = 4096;

    private static final long STALE_MILLIS = 3000;
    private static final long HANDSHAKE_INTERVAL_NANOS = 50_000_000;
    private static final AtomicBoolean WARMED_UP = new AtomicBoolean();
    private static final AtomicLong LAST_CONNECT_NANOS = new AtomicLong(System.nanoTime());

    private final Pace pace = Pace.current();
    private final Vertx vertx;
    private final AgentEndpoints endpoints;
    private final NetClientOptions clientOptions;
    private final NetClient client;
    private final Map<LeasePeer, Link> idle = new HashMap<>();
    private Optional<NetServer> server = Optional.empty();

    /** A connection with at most one request in flight. The peer closes it when it has been idle for a while. */
    private final class Link {
        private final NetSocket socket;
        private Promise<PeerLeaseReply> reply = Promise.promise();

        Link(LeasePeer peer, NetSocket socket) {
            this.socket = socket;
            socket.closeHandler(_ -> {
                idle.remove(peer, this);
                reply.tryFail("the peer closed the connection");
            });
            Framing.read(socket, MAX_MESSAGE_BYTES, bytes -> complete(reply, bytes));
        }

        Future<PeerLeaseReply> send(PeerLeaseRequest request) {
            reply = Promise.promise();
            Framing.write(socket, request.encode());
            return reply.future();
        }
    }

    PeerLeaseTransport(Vertx vertx, AgentEndpoints endpoints) {
        this.vertx = vertx;
        this.endpoints = endpoints;
        NetClientOptions plain = new NetClientOptions().setConnectTimeout(CONNECT_TIMEOUT_MILLIS);
        this.clientOptions = endpoints
                .identity()
                .map(own -> own.secure(plain, ClusterRole.AGENT))
                .orElse(plain);
        this.client = vertx.createNetClient(clientOptions);
    }

    /** Starts serving peer lease requests. */
    Future<Void> start(Function<PeerLeaseRequest, PeerLeaseReply> handler) {
        // Use an idle timeout, because a peer that vanishes after connecting never closes its connection.
        NetServerOptions plain =
                new NetServerOptions().setIdleTimeout(CONNECT_TIMEOUT_MILLIS).setIdleTimeoutUnit(TimeUnit.MILLISECONDS);
        return vertx.createNetServer(endpoints
                        .identity()
                        .map(own -> own.secure(plain, ClusterRole.AGENT))
                        .orElse(plain))
                .connectHandler(
                        socket -> Framing.read(socket, MAX_MESSAGE_BYTES, bytes -> answer(socket, bytes, handler)))
                .exceptionHandler(failure -> endpoints.identity().ifPresent(own -> own.onHandshakeFailure(failure)))
                .listen(endpoints.peerLeasePort(), endpoints.host())
                .onSuccess(this::onListening)
                .<Void>mapEmpty()
                .recover(bindFailure -> Future.failedFuture(new IllegalStateException(
                        "the agent's port " + endpoints.peerLeasePort() + " for peer leases cannot be used on "
                                + endpoints.host() + " (" + bindFailure.getMessage()
                                + "); give another --peer-lease-port",
                        bindFailure)));
    }

    private void onListening(NetServer listening) {
        server = Optional.of(listening);
        if (WARMED_UP.getAndSet(true)) {
            return;
        }
        // Warm up with a request to this agent, because a JVM's first request would exceed the timeout. The request
        // names no real node, so no lease is granted.
        NodeId dummyId = new NodeId("0".repeat(40));
        requestLease(
                        new LeasePeer(dummyId, endpoints.host(), listening.actualPort()),
                        new PeerLeaseRequest(0, dummyId, dummyId, "", LeaseTiming.defaults()))
                .onFailure(e -> LOG.debug("The agent did not answer its own warm-up request: {}", e.getMessage()));
    }

    private void answer(NetSocket socket, byte[] bytes, Function<PeerLeaseRequest, PeerLeaseReply> handler) {
        if (endpoints.identity().filter(own -> own.isOfOtherGroup(socket)).isPresent()) {
            socket.close();
            return;
        }
        try {
            Framing.write(socket, handler.apply(PeerLeaseRequest.decode(bytes)).encode());
        } catch (MalformedEncodingException e) {
            LOG.warn("Failed to decode a peer lease request from {}: {}", socket.remoteAddress(), e.getMessage());
            socket.close();
        }
    }

    Future<Void> stop() {
        return server.map(NetServer::close).orElse(Future.succeededFuture());
    }

    String host() {
        return server.isPresent() ? endpoints.host() : "";
    }

    int port() {
        return server.map(NetServer::actualPort).orElse(0);
    }

    /** Requests a peer lease from another agent. Fails if the peer does not reply in time. */
    Future<PeerLeaseReply> requestLease(LeasePeer peer, PeerLeaseRequest request) {
        if (peer.port() == 0) {
            return Future.failedFuture("the peer has no port for peer lease requests");
        }
        // A later reply would grant a lease that has already expired.
        long timeout = request.timing().leaseMillis();
        return Optional.ofNullable(idle.remove(peer))
                .map(Future::succeededFuture)
                .orElseGet(() -> connect(peer, timeout))
                .compose(link -> link.send(request)
                        .timeout(Math.max(timeout, STALE_MILLIS), TimeUnit.MILLISECONDS)
                        .andThen(result -> {
                            if (result.failed() || idle.putIfAbsent(peer, link) != null) {
                                link.socket.close();
                            }
                        })
                        .timeout(timeout, TimeUnit.MILLISECONDS));
    }

    /** Handshakes for many primaries at once would delay the heartbeats, and that would cause more requests. */
    private boolean mayConnect() {
        long now = System.nanoTime();
        long last = LAST_CONNECT_NANOS.get();
        return !clientOptions.isSsl()
                || pace.slowdown().getAsInt() == 1
                || (now - last >= HANDSHAKE_INTERVAL_NANOS && LAST_CONNECT_NANOS.compareAndSet(last, now));
    }

    private Future<Link> connect(LeasePeer peer, long timeout) {
        if (!mayConnect()) {
            return Future.failedFuture("other agents of this host are connecting");
        }
        // Requests are so frequent that their sockets would pile up during a partition.
        ConnectOptions target = new ConnectOptions()
                .setSsl(clientOptions.isSsl())
                .setSslOptions(clientOptions.getSslOptions())
                .setTimeout((int) timeout);
        return HostNames.SYSTEM
                .resolve(vertx, SocketAddress.inetSocketAddress(peer.port(), peer.host()))
                .compose(remote -> client.connect(target.setRemoteAddress(remote)))
                .map(socket -> new Link(peer, socket));
    }

    private static void complete(Promise<PeerLeaseReply> reply, byte[] bytes) {
        try {
            reply.tryComplete(PeerLeaseReply.decode(bytes));
        } catch (MalformedEncodingException e) {
            reply.tryFail(e);
        }
    }
}
