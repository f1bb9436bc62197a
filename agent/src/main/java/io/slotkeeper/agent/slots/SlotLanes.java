package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.core.protocol.Capability;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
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
    private static final int MORE_LANES = 23;

    /**
     * Up to this many requests use the main connection only. Opening a connection takes as long as setting a few slots.
     */
    private static final int FEW = 2 * MORE_LANES;

    /** Idle lanes stay open for this long, which is enough for the next slot batch of a migration to reuse them. */
    private static final long KEEP_OPEN_MILLIS = 3000;

    /** Lanes are used only if this many client connections are free, so that they do not exhaust {@code maxclients}. */
    private static final int SPARE_CLIENTS = 4 * MORE_LANES;

    private static final List<Request> QUESTIONS =
            List.of(NodeRequests.INFO_SERVER, NodeRequests.of("INFO", "clients"), NodeRequests.INFO_REPLICATION);

    private final Vertx vertx;
    private final NodeCommands usual;
    private final List<SideConnection> more;
    private int running;
    private long closing = -1;

    /** A request and the slot that it refers to. */
    record Saying(int slot, Request request) {}

    /**
     * @param usual the main connection to the node for slow commands
     */
    public SlotLanes(Vertx vertx, AgentOptions options, NodeCommands usual) {
        this.vertx = vertx;
        this.usual = usual;
        this.more = Stream.generate(() -> new SideConnection(vertx, options))
                .limit(MORE_LANES)
                .toList();
    }

    /**
     * Sends the requests and returns one reply for each. The future completes or fails only when no request is in
     * flight any more.
     */
    Future<List<NodeReply>> say(List<Saying> sayings) {
        if (sayings.size() <= FEW) {
            return usual.run(requests(sayings.stream()));
        }
        return usual.run(QUESTIONS).compose(replies -> areOfUse(replies) ? openAndSay(sayings) : sayInTurn(sayings));
    }

    private static boolean areOfUse(List<NodeReply> replies) {
        if (replies.stream().anyMatch(NodeReply::isError)) {
            return false;
        }
        InfoReply clients = InfoReply.parse(replies.get(1).text());
        long taken = clients.number("connected_clients", 0) + clients.number("cluster_connections", 0);
        return InfoReply.parse(replies.get(0).text()).offers(Capability.VALKEY_CLUSTER)
                && InfoReply.parse(replies.get(2).text()).onlineReplicas() > 0
                && clients.number("maxclients", 0) - taken >= SPARE_CLIENTS;
    }

    /**
     * Opens all lanes before it sends any request. Otherwise a server that saves to a slow disk between commands would
     * complete the last handshakes too late.
     */
    private Future<List<NodeReply>> openAndSay(List<Saying> sayings) {
        running++;
        vertx.cancelTimer(closing);
        return Future.join(more.stream().map(SideConnection::prepare).toList())
                .transform(opened -> opened.succeeded() ? sayAtOnce(sayings) : sayInTurn(sayings))
                .andThen(ended -> closeLater());
    }

    private Future<List<NodeReply>> sayInTurn(List<Saying> sayings) {
        return usual.run(requests(sayings.stream()));
    }

    private Future<List<NodeReply>> sayAtOnce(List<Saying> sayings) {
        List<Future<List<NodeReply>>> lanes = IntStream.rangeClosed(0, MORE_LANES)
                .mapToObj(lane -> (lane < MORE_LANES ? more.get(lane) : usual)
                        .run(requests(sayings.stream().filter(saying -> laneOf(saying) == lane))))
                .toList();
        return Future.join(lanes).map(all -> inOrder(sayings, lanes));
    }

    private static int laneOf(Saying saying) {
        return saying.slot() % (MORE_LANES + 1);
    }

    private static List<Request> requests(Stream<Saying> sayings) {
        return sayings.map(Saying::request).toList();
    }

    private static List<NodeReply> inOrder(List<Saying> sayings, List<Future<List<NodeReply>>> lanes) {
        List<Iterator<NodeReply>> answers =
                lanes.stream().map(lane -> lane.result().iterator()).toList();
        List<NodeReply> replies = new ArrayList<>();
        sayings.forEach(saying -> replies.add(answers.get(laneOf(saying)).next()));
        return replies;
    }

    private void closeLater() {
        if (--running == 0) {
            closing = vertx.setTimer(KEEP_OPEN_MILLIS, idle -> more.forEach(SideConnection::close));
        }
    }
}
