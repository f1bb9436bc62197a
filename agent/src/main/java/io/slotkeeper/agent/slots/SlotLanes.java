package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.core.protocol.Capability;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Sends per-slot requests for many slots, over several connections (lanes) in parallel if the node is Valkey. After
 * each {@code SETSLOT}, Valkey waits for its replicas before it reads the connection's next command, and all of these
 * nodes save their cluster configuration. That takes more than a millisecond, which concurrent commands share. Requests
 * for the same slot keep their order. Runs on the agent's event loop.
 */
public final class SlotLanes {
    /**
     * The number of lanes in addition to the main connection. Doubling it would save only a quarter of the remaining
     * time.
     */
    private static final int EXTRA_LANES = 23;

    /**
     * Up to this many requests use the main connection only. Opening a connection takes as long as setting a few slots.
     */
    private static final int PARALLEL_THRESHOLD = 2 * EXTRA_LANES;

    /** Idle lanes stay open for this long, which is enough for the next slot batch of a migration to reuse them. */
    private static final long KEEP_OPEN_MILLIS = 3000;

    /** Lanes are used only if this many client connections are free, so that they do not exhaust {@code maxclients}. */
    private static final int SPARE_CLIENTS = 4 * EXTRA_LANES;

    private static final List<RedisRequest> INFO_REQUESTS =
            List.of(RedisRequest.INFO_SERVER, RedisRequest.of("INFO", "clients"), RedisRequest.INFO_REPLICATION);

    private final Vertx vertx;
    private final NodeCommands mainConnection;
    private final List<SideConnection> extraLanes;
    private int running;
    private long closeTimer = -1;

    /** A request and the slot that it refers to. */
    record SlotRequest(int slot, RedisRequest request) {}

    /**
     * @param mainConnection the main connection to the node for slow commands
     */
    public SlotLanes(Vertx vertx, AgentOptions options, NodeCommands mainConnection) {
        this.vertx = vertx;
        this.mainConnection = mainConnection;
        this.extraLanes = Stream.generate(() -> new SideConnection(vertx, options))
                .limit(EXTRA_LANES)
                .toList();
    }

    /**
     * Sends the requests and returns one reply for each. The future completes or fails only when no request is in
     * flight any more.
     */
    Future<List<NodeReply>> send(List<SlotRequest> slotRequests) {
        if (slotRequests.size() <= PARALLEL_THRESHOLD) {
            return sendSequentially(slotRequests);
        }
        return mainConnection
                .run(INFO_REQUESTS)
                .compose(replies ->
                        shouldUseLanes(replies) ? openAndSend(slotRequests) : sendSequentially(slotRequests));
    }

    private static boolean shouldUseLanes(List<NodeReply> replies) {
        if (replies.stream().anyMatch(NodeReply::isError)) {
            return false;
        }
        InfoReply clients = replies.get(1).info();
        long usedConnections = clients.number("connected_clients", 0) + clients.number("cluster_connections", 0);
        return replies.get(0).info().supports(Capability.VALKEY_CLUSTER)
                && replies.get(2).info().onlineReplicas() > 0
                && clients.number("maxclients", 0) - usedConnections >= SPARE_CLIENTS;
    }

    /**
     * Opens all lanes before it sends any request. Otherwise a server that saves to a slow disk between commands would
     * complete the last handshakes too late.
     */
    private Future<List<NodeReply>> openAndSend(List<SlotRequest> slotRequests) {
        running++;
        vertx.cancelTimer(closeTimer);
        return Future.join(extraLanes.stream().map(SideConnection::prepare).toList())
                .transform(opened -> opened.succeeded() ? sendInParallel(slotRequests) : sendSequentially(slotRequests))
                .andThen(ended -> closeLater());
    }

    private Future<List<NodeReply>> sendSequentially(List<SlotRequest> slotRequests) {
        return mainConnection.run(requests(slotRequests.stream()));
    }

    private Future<List<NodeReply>> sendInParallel(List<SlotRequest> slotRequests) {
        List<Future<List<NodeReply>>> lanes = IntStream.rangeClosed(0, EXTRA_LANES)
                .mapToObj(lane -> (lane < EXTRA_LANES ? extraLanes.get(lane) : mainConnection)
                        .run(requests(slotRequests.stream().filter(slotRequest -> laneOf(slotRequest) == lane))))
                .toList();
        return Future.join(lanes).map(all -> inOrder(slotRequests, lanes));
    }

    private static int laneOf(SlotRequest slotRequest) {
        return slotRequest.slot() % (EXTRA_LANES + 1);
    }

    private static List<RedisRequest> requests(Stream<SlotRequest> slotRequests) {
        return slotRequests.map(SlotRequest::request).toList();
    }

    private static List<NodeReply> inOrder(List<SlotRequest> slotRequests, List<Future<List<NodeReply>>> lanes) {
        List<Iterator<NodeReply>> laneReplies =
                lanes.stream().map(lane -> lane.result().iterator()).toList();
        return slotRequests.stream()
                .map(request -> laneReplies.get(laneOf(request)).next())
                .toList();
    }

    private void closeLater() {
        if (--running == 0) {
            closeTimer = vertx.setTimer(KEEP_OPEN_MILLIS, idle -> extraLanes.forEach(SideConnection::close));
        }
    }
}
