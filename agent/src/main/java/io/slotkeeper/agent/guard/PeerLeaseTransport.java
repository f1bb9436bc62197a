package io.slotkeeper.agent.guard;

import io.slotkeeper.agent.AgentEndpoints;
import io.slotkeeper.bus.HostNames;
import io.slotkeeper.bus.access.ClusterRole;
import io.slotkeeper.bus.line.Framing;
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
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends and serves peer lease requests over direct connections between agents. Peer leases are needed exactly when no
 * coordinator is reachable, so the coordinator connections cannot be used.
 *
 * <p>Each request uses a new connection, so that no stale connection survives a network partition. Runs on the agent's
 * event loop.
 */
final class PeerLeaseTransport {
    private static final Logger LOG = LoggerFactory.getLogger(PeerLeaseTransport.class);

    private static final int CONNECT_TIMEOUT_MILLIS = 10_000;
    private static final int MAX_MESSAGE_BYTES = 4096;

    private final Vertx vertx;
    private final AgentEndpoints endpoints;
    private final NetClientOptions clientOptions;
    private final NetClient client;
    private Optional<NetServer> server = Optional.empty();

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
        // Requests are so frequent that their sockets would pile up during a partition.
        ConnectOptions target = new ConnectOptions()
                .setSsl(clientOptions.isSsl())
                .setSslOptions(clientOptions.getSslOptions())
                .setTimeout((int) timeout);
        return HostNames.SYSTEM
                .resolve(vertx, SocketAddress.inetSocketAddress(peer.port(), peer.host()))
                .compose(remote -> client.connect(target.setRemoteAddress(remote)))
                .compose(socket -> {
                    Promise<PeerLeaseReply> reply = Promise.promise();
                    socket.closeHandler(closed -> reply.tryFail("the peer closed the connection"));
                    Framing.read(socket, MAX_MESSAGE_BYTES, bytes -> complete(reply, bytes));
                    Framing.write(socket, request.encode());
                    return reply.future()
                            .timeout(timeout, TimeUnit.MILLISECONDS)
                            .onComplete(result -> socket.close());
                });
    }

    private static void complete(Promise<PeerLeaseReply> reply, byte[] bytes) {
        try {
            reply.tryComplete(PeerLeaseReply.decode(bytes));
        } catch (MalformedEncodingException e) {
            reply.tryFail(e);
        }
    }
}
