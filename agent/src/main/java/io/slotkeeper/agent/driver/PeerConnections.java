package io.slotkeeper.agent.driver;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.agent.node.TimerRequests;
import io.slotkeeper.bus.connection.TimeLimit;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.FenceValue;
import io.slotkeeper.core.protocol.ObservedWrites;
import io.slotkeeper.core.protocol.Presence;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Connections to other nodes, with the agent's own credentials, which all nodes accept. Runs on the agent's event loop. */
public final class PeerConnections {
    private static final int TIMEOUT_MILLIS = 400;

    /**
     * How long a connection is reused. A primary whose agent is down is probed three times per second, and a handshake
     * for each probe would use a fifth of a core.
     */
    private static final int TTL_MILLIS = 3000;

    private static final List<RedisRequest> WRITE_STATE = List.of(
            RedisRequest.INFO_REPLICATION, RedisRequest.configGet(FenceValue.SETTING), TimerRequests.STATISTICS);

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

    /** Returns the outcome of a probe that has found this server at a node's address, and adds whether the server accepts writes. */
    public Future<Outcome> describe(Endpoint node, Presence found) {
        return readWriteState(node, found).map(writes -> {
            Map<String, Long> stats =
                    new HashMap<>(writes.map(ObservedWrites::toStats).orElse(Map.of()));
            stats.put(Presence.STAT, found.number());
            return outcome(node, found).withStats(stats).markFresh();
        });
    }

    private Future<Optional<ObservedWrites>> readWriteState(Endpoint node, Presence found) {
        if (found == Presence.NO_REPLY || found == Presence.OTHER_SERVER) {
            return Future.succeededFuture(Optional.empty());
        }
        return run(RedisAddress.of(node), WRITE_STATE)
                .map(PeerConnections::writeState)
                .otherwise(Optional.empty());
    }

    private static Optional<ObservedWrites> writeState(List<NodeReply> replies) {
        if (replies.stream().anyMatch(NodeReply::isError)) {
            return Optional.empty();
        }
        InfoReply replication = replies.get(0).info();
        boolean fenced = FenceValue.isFence(replies.get(1).fields().getOrDefault(FenceValue.SETTING, ""));
        return Optional.of(new ObservedWrites(
                        fenced || replication.isParked(),
                        TimerRequests.expiredIn(replies.get(2)) != 0,
                        replication.responsiveReplicas()))
                .filter(writes -> replication.isPrimary() || replication.isParked());
    }

    private static Outcome outcome(Endpoint node, Presence found) {
        String address = node.host() + ":" + node.port();
        return switch (found) {
            case EXPECTED_NODE, UNIDENTIFIED -> Outcome.DONE;
            case OTHER_SERVER -> Outcome.failed("another server answers at " + address);
            case NO_REPLY -> Outcome.failed(address + " does not answer");
        };
    }
}
