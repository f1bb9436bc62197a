package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.RedisAddress;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.bus.RedisPing;
import io.slotkeeper.bus.line.TimeLimit;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.Presence;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Identifies the server that replies at another node's address. If the server requires a login, the agent uses its own
 * credentials, which all nodes accept. Runs on the agent's event loop.
 */
final class NodeAddressProbe {
    private static final int LOGIN_TIMEOUT_MILLIS = 400;
    /**
     * How long a connection is reused. A primary whose agent is down is probed three times per second, and a handshake
     * for each probe would use a fifth of a core.
     */
    private static final int CONNECTION_TTL_MILLIS = 3000;

    private final Vertx vertx;
    private final AgentOptions options;
    private final RedisPing ping;
    private final Map<RedisAddress, SideConnection> connections = new HashMap<>();

    NodeAddressProbe(Vertx vertx, AgentOptions options) {
        this.vertx = vertx;
        this.options = options;
        this.ping = new RedisPing(vertx);
    }

    /**
     * Returns the endpoint at which other nodes reach this agent's node, given the node's own line of {@code CLUSTER
     * NODES}.
     */
    Endpoint ownEndpoint(ClusterNodeLine myself) {
        return new Endpoint(myself.id(), options.announced().host(), myself.port(), myself.busPort());
    }

    /** Identifies the server, using a new connection. Never fails. */
    Future<Presence> identify(Endpoint node) {
        return identify(ping, node, address -> {
            SideConnection connection = new SideConnection(vertx, options, address);
            return queryNodeId(connection, node).onComplete(done -> connection.close());
        });
    }

    /**
     * Identifies the server, reusing the connection for repeated probes. For a few seconds, another server that has
     * just taken over the address may be reported as {@link Presence#SOMEBODY}. Never fails.
     */
    Future<Presence> identifyRepeatedly(AgentCommand.ProbeNode probe) {
        Endpoint node = probe.node();
        return identify(
                ping.withConnectTimeout(probe.connectMillis()),
                node,
                address -> queryNodeId(connections.computeIfAbsent(address, this::openExpiring), node));
    }

    private Future<Presence> identify(RedisPing timed, Endpoint node, Function<RedisAddress, Future<Presence>> logIn) {
        boolean canLogIn = options.credentials().isPresent() || options.tls().isPresent();
        return timed.probe(node.host(), node.port(), node.id())
                .compose(answer -> answer == Presence.SOMEBODY && canLogIn
                        ? logIn.apply(RedisAddress.tcp(node.host(), node.port()))
                        : Future.succeededFuture(answer))
                .otherwise(Presence.NOBODY);
    }

    private Future<Presence> queryNodeId(SideConnection connection, Endpoint node) {
        return TimeLimit.within(
                        vertx, LOGIN_TIMEOUT_MILLIS, connection.run(List.of(NodeRequests.of("CLUSTER", "MYID"))))
                .map(replies -> replies.get(0).isError()
                        ? Presence.ofError("-" + replies.get(0).error())
                        : Presence.of(node.id(), replies.get(0).text()))
                .otherwise(Presence.SOMEBODY);
    }

    /**
     * Opens a connection that expires after a fixed time even while in use, because the network may have dropped it and
     * another server may have the address.
     */
    private SideConnection openExpiring(RedisAddress address) {
        SideConnection connection = new SideConnection(vertx, options, address);
        vertx.setTimer(CONNECTION_TTL_MILLIS, old -> {
            connections.remove(address);
            vertx.setTimer(LOGIN_TIMEOUT_MILLIS, unused -> connection.close());
        });
        return connection;
    }
}
