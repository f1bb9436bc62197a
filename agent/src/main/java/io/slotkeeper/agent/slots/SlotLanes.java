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
 * Says things about many slots, to Valkey over several connections at once. After a {@code SETSLOT} that server waits for its replicas before it
 * takes the next command of the connection, and all of them save their cluster's configuration: more than a millisecond, which those that come
 * together share. What is said about one slot keeps its order. All on the agent's event loop.
 */
public final class SlotLanes {
    /** Beside the usual connection. Twice as many spare a quarter of what is left. */
    private static final int MORE_LANES = 23;

    /** A connection takes as long to open as some slots to mark. */
    private static final int FEW = 2 * MORE_LANES;

    /** The next window of a move comes sooner. */
    private static final long KEEP_OPEN_MILLIS = 3000;

    /** Lanes must not take the last places of the node's clients. */
    private static final int SPARE_CLIENTS = 4 * MORE_LANES;

    private static final List<Request> QUESTIONS =
            List.of(NodeRequests.INFO_SERVER, NodeRequests.of("INFO", "clients"), NodeRequests.INFO_REPLICATION);

    private final Vertx vertx;
    private final NodeCommands usual;
    private final List<SideConnection> more;
    private int running;
    private long closing = -1;

    /** What is to be said about one slot. */
    record Saying(int slot, Request request) {}

    /** @param usual a connection to the node for what takes long */
    public SlotLanes(Vertx vertx, AgentOptions options, NodeCommands usual) {
        this.vertx = vertx;
        this.usual = usual;
        this.more = Stream.generate(() -> new SideConnection(vertx, options))
                .limit(MORE_LANES)
                .toList();
    }

    /** One reply for each. Ends, also by a failure, only when nothing is on its way any more. */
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

    /** All are open before any says something: a server that saves to a slow disk between its turns would greet the last ones too late. */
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
