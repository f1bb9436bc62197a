package io.slotkeeper.agent.guard;

import io.slotkeeper.agent.AgentEndpoints;
import io.slotkeeper.bus.access.ClusterRole;
import io.slotkeeper.bus.line.Framing;
import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.EndorseReply;
import io.slotkeeper.core.protocol.EndorseRequest;
import io.slotkeeper.core.protocol.Endorser;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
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
final class Endorsements {
    private static final Logger LOG = LoggerFactory.getLogger(Endorsements.class);

    private static final int CONNECT_TIMEOUT_MILLIS = 10_000;
    private static final int LONGEST = 4096;

    private final Vertx vertx;
    private final AgentEndpoints serving;
    private final NetClient client;
    private Optional<NetServer> server = Optional.empty();

    Endorsements(Vertx vertx, AgentEndpoints serving) {
        this.vertx = vertx;
        this.serving = serving;
        NetClientOptions plain = new NetClientOptions().setConnectTimeout(CONNECT_TIMEOUT_MILLIS);
        this.client = vertx.createNetClient(serving.identity()
                .map(own -> own.secure(plain, ClusterRole.AGENT))
                .orElse(plain));
    }

    /** Starts serving peer lease requests. */
    Future<Void> start(Function<EndorseRequest, EndorseReply> answers) {
        // Use an idle timeout, because a peer that vanishes after connecting never closes its connection.
        NetServerOptions plain =
                new NetServerOptions().setIdleTimeout(CONNECT_TIMEOUT_MILLIS).setIdleTimeoutUnit(TimeUnit.MILLISECONDS);
        return vertx.createNetServer(serving.identity()
                        .map(own -> own.secure(plain, ClusterRole.AGENT))
                        .orElse(plain))
                .connectHandler(socket -> Framing.read(socket, LONGEST, bytes -> answer(socket, bytes, answers)))
                .exceptionHandler(failure -> serving.identity().ifPresent(own -> own.refused(failure)))
                .listen(serving.endorsementPort(), serving.host())
                .onSuccess(this::listens)
                .<Void>mapEmpty()
                .recover(taken -> Future.failedFuture(new IllegalStateException(
                        "the agent's port " + serving.endorsementPort() + " for peer leases cannot be used on " + serving.host() + " (" + taken.getMessage() + "); give another --endorsement-port",
                        taken)));
    }

    private void listens(NetServer listening) {
        server = Optional.of(listening);
        // Warm up with a request to this agent, because a JVM's first request would exceed the timeout. The request
        // names no real node, so no lease is granted.
        NodeId nobody = new NodeId("0".repeat(40));
        ask(
                        new Endorser(nobody, serving.host(), listening.actualPort()),
                        new EndorseRequest(0, nobody, nobody, "", LeaseTiming.defaults()))
                .onFailure(e -> LOG.debug("The agent did not answer its own warm-up request: {}", e.getMessage()));
    }

    private static void answer(NetSocket socket, byte[] bytes, Function<EndorseRequest, EndorseReply> answers) {
        try {
            Framing.write(socket, answers.apply(EndorseRequest.decode(bytes)).encode());
        } catch (MalformedEncodingException e) {
            LOG.warn(
                    "Failed to decode a peer lease request from {}: {}",
                    socket.remoteAddress(),
                    e.getMessage());
            socket.close();
        }
    }

    Future<Void> stop() {
        return server.map(NetServer::close).orElse(Future.succeededFuture());
    }

    String host() {
        return server.isPresent() ? serving.host() : "";
    }

    int port() {
        return server.map(NetServer::actualPort).orElse(0);
    }

    /** Requests a peer lease from another agent. Fails if the peer does not reply in time. */
    Future<EndorseReply> ask(Endorser endorser, EndorseRequest request) {
        if (endorser.port() == 0) {
            return Future.failedFuture("the peer has no port for peer lease requests");
        }
        // A later reply would grant a lease that has already expired.
        long timeout = request.timing().leaseMillis();
        return client.connect(endorser.port(), endorser.host()).compose(socket -> {
            Promise<EndorseReply> reply = Promise.promise();
            socket.closeHandler(closed -> reply.tryFail("the peer closed the connection"));
            Framing.read(socket, LONGEST, bytes -> complete(reply, bytes));
            Framing.write(socket, request.encode());
            return reply.future().timeout(timeout, TimeUnit.MILLISECONDS).onComplete(result -> socket.close());
        });
    }

    private static void complete(Promise<EndorseReply> reply, byte[] bytes) {
        try {
            reply.tryComplete(EndorseReply.decode(bytes));
        } catch (MalformedEncodingException e) {
            reply.tryFail(e);
        }
    }
}
