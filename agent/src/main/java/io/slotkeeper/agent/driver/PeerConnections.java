package io.slotkeeper.agent.driver;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.bus.connection.TimeLimit;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Connections to other nodes, with the agent's own credentials, which all nodes accept. Runs on the agent's event loop. */
public final class PeerConnections {
    private static final int TIMEOUT_MILLIS = 400;

    /**
     * How long a connection is reused. A primary whose agent is down is probed three times per second, and a handshake
     * for each probe would use a fifth of a core.
     */
    private static final int TTL_MILLIS = 3000;

    private final Vertx vertx;
    private final AgentOptions options;
    private final Map<RedisAddress, SideConnection> connections = new HashMap<>();

    public PeerConnections(Vertx vertx, AgentOptions options) {
        this.vertx = vertx;
        this.options = options;
    }

    /** Runs commands on a node. The future fails if the replies take too long for a probe. */
    public Future<List<NodeReply>> run(RedisAddress address, List<RedisRequest> requests) {
        return run(connections.computeIfAbsent(address, this::openExpiring), requests);
    }

    /** Like {@link #run}, on a new connection. */
    public Future<List<NodeReply>> runOnce(RedisAddress address, List<RedisRequest> requests) {
        SideConnection connection = new SideConnection(vertx, options, address);
        return run(connection, requests).onComplete(done -> connection.close());
    }

    private Future<List<NodeReply>> run(SideConnection connection, List<RedisRequest> requests) {
        return TimeLimit.within(vertx, TIMEOUT_MILLIS, connection.run(requests));
    }

    /**
     * Opens a connection that expires after a fixed time even while in use, because the network may have dropped it and
     * another server may have the address.
     */
    private SideConnection openExpiring(RedisAddress address) {
        SideConnection connection = new SideConnection(vertx, options, address);
        vertx.setTimer(TTL_MILLIS, old -> {
            connections.remove(address);
            vertx.setTimer(TIMEOUT_MILLIS, _ -> connection.close());
        });
        return connection;
    }
}
