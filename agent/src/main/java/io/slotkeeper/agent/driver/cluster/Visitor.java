package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.RedisAddress;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.bus.RedisPing;
import io.slotkeeper.bus.line.TimeLimit;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.Presence;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Finds out who answers where another node should be: all nodes take the same credentials, so one that wants them first is asked with
 * them. All on the agent's event loop.
 */
final class Visitor {
    private static final int LOGIN_MILLIS = 400;
    /** A primary whose agent is away is visited three times a second, and a handshake each time would take a fifth of a core. */
    private static final int KEEP_MILLIS = 3000;

    private final Vertx vertx;
    private final AgentOptions options;
    private final RedisPing knock;
    private final Map<RedisAddress, SideConnection> connections = new HashMap<>();

    Visitor(Vertx vertx, AgentOptions options) {
        this.vertx = vertx;
        this.options = options;
        this.knock = new RedisPing(vertx);
    }

    /** Where other nodes reach this agent's node, given the node's line about itself. */
    Endpoint ownEndpoint(ClusterNodeLine myself) {
        return new Endpoint(myself.id(), options.announced().host(), myself.port(), myself.busPort());
    }

    /** Never fails. */
    Future<Presence> visit(Endpoint node) {
        return visit(node, address -> {
            SideConnection connection = new SideConnection(vertx, options, address);
            return askName(connection, node).onComplete(done -> connection.close());
        });
    }

    /** For who asks again and again: another server that has just got the address may pass for somebody, for some seconds. Never fails. */
    Future<Presence> visitOften(Endpoint node) {
        return visit(node, address -> askName(connections.computeIfAbsent(address, this::keepForAWhile), node));
    }

    private Future<Presence> visit(Endpoint node, Function<RedisAddress, Future<Presence>> logIn) {
        boolean canLogIn = options.credentials().isPresent() || options.tls().isPresent();
        return knock.at(node.host(), node.port(), node.id())
                .compose(answer -> answer == Presence.SOMEBODY && canLogIn
                        ? logIn.apply(RedisAddress.tcp(node.host(), node.port()))
                        : Future.succeededFuture(answer))
                .otherwise(Presence.NOBODY);
    }

    private Future<Presence> askName(SideConnection connection, Endpoint node) {
        return TimeLimit.within(vertx, LOGIN_MILLIS, connection.run(List.of(NodeRequests.of("CLUSTER", "MYID"))))
                .map(replies -> replies.get(0).isError()
                        ? Presence.ofRefusal("-" + replies.get(0).error())
                        : Presence.of(node.id(), replies.get(0).text()))
                .otherwise(Presence.SOMEBODY);
    }

    /** Not for as long as it is used: the network may have forgotten it, and another server have the address. */
    private SideConnection keepForAWhile(RedisAddress address) {
        SideConnection connection = new SideConnection(vertx, options, address);
        vertx.setTimer(KEEP_MILLIS, old -> {
            connections.remove(address);
            vertx.setTimer(LOGIN_MILLIS, unused -> connection.close());
        });
        return connection;
    }
}
