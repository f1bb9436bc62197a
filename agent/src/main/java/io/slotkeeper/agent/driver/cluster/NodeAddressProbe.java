package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.driver.PeerConnections;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.bus.RedisPing;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.Presence;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.function.Function;

/**
 * Identifies the server that replies at another node's address. If the server requires a login, the agent uses its own
 * credentials, which all nodes accept. Runs on the agent's event loop.
 */
final class NodeAddressProbe {
    private static final List<RedisRequest> MY_ID = List.of(RedisRequest.of("CLUSTER", "MYID"));

    private final AgentOptions options;
    private final RedisPing ping;
    private final PeerConnections peers;

    NodeAddressProbe(Vertx vertx, AgentOptions options, PeerConnections peers) {
        this.peers = peers;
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
        return identify(ping, node, address -> peers.runOnce(address, MY_ID));
    }

    /**
     * Identifies the server, reusing the connection for repeated probes. For a few seconds, another server that has
     * just taken over the address may be reported as {@link Presence#UNIDENTIFIED}. Never fails.
     */
    Future<Presence> identifyRepeatedly(AgentCommand.ProbeNode probe) {
        Endpoint node = probe.node();
        return identify(ping.withConnectTimeout(probe.connectMillis()), node, address -> peers.run(address, MY_ID));
    }

    private Future<Presence> identify(
            RedisPing timed, Endpoint node, Function<RedisAddress, Future<List<NodeReply>>> queryId) {
        boolean canLogIn = options.credentials().isPresent() || options.tls().isPresent();
        return timed.probe(node.host(), node.port(), node.id())
                .compose(answer -> answer == Presence.UNIDENTIFIED && canLogIn
                        ? presenceOf(node, queryId.apply(RedisAddress.tcp(node.host(), node.port())))
                        : Future.succeededFuture(answer))
                .otherwise(Presence.NO_REPLY);
    }

    private static Future<Presence> presenceOf(Endpoint node, Future<List<NodeReply>> id) {
        return id.map(replies -> replies.get(0).isError()
                        ? Presence.ofError("-" + replies.get(0).error())
                        : Presence.of(node.id(), replies.get(0).text()))
                .otherwise(Presence.UNIDENTIFIED);
    }
}
