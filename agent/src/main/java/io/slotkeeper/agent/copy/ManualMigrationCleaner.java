package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeSockets;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.slots.SlotRequests;
import io.slotkeeper.bus.connection.TimeLimit;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.OpenSlotGroup.Direction;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import java.util.List;
import java.util.Optional;

/**
 * Handles slots that are in the MIGRATING state on the source while an operation copies them. Either a promotion has
 * left that state behind, or an operator is migrating the slots manually. In the second case the other node holds keys
 * that exist nowhere else, and they cannot be distinguished from copies.
 */
public final class ManualMigrationCleaner {
    private static final String CONNECTION_NAME = "slotkeeper-look";
    private static final int REPLY_TIMEOUT_MILLIS = 1500;

    private final Vertx vertx;
    private final AgentOptions options;
    private final NodeCommands node;

    public ManualMigrationCleaner(Vertx vertx, AgentOptions options, NodeCommands node) {
        this.vertx = vertx;
        this.options = options;
        this.node = node;
    }

    /**
     * Clears the MIGRATING state of these slots. It also clears the IMPORTING state of slots that the node owns, which
     * a Valkey node may have kept from its time as a replica. Fails without changing any slot if the destination node
     * holds keys in them or does not reply.
     */
    public Future<Void> clearSlotStates(SlotSet slots) {
        return node.run(SlotRequests.CLUSTER_NODES).compose(reply -> {
            ClusterNodesReply nodes = ClusterNodesReply.parse(reply.text());
            List<OpenSlotGroup> open = nodes.myself().openSlots().stream()
                    .filter(group -> group.direction() == Direction.MIGRATING)
                    .filter(group -> group.slots().intersects(slots))
                    .toList();
            SlotSet ownedButImporting =
                    nodes.myself().importingSlots().intersect(nodes.myself().slots());
            return Future.all(open.stream()
                            .map(group -> requirePeerEmpty(
                                    nodes.node(group.peer()), group.slots().intersect(slots)))
                            .toList())
                    .compose(empty ->
                            node.run(OpenSlotGroup.all(open).union(ownedButImporting).intersect(slots).stream()
                                    .mapToObj(slot ->
                                            RedisRequest.of("CLUSTER", "SETSLOT", Integer.toString(slot), "STABLE"))
                                    .toList()))
                    .mapEmpty();
        });
    }

    private Future<Void> requirePeerEmpty(Optional<ClusterNodeLine> peer, SlotSet slots) {
        if (peer.isEmpty() || peer.get().host().isEmpty()) {
            // The cluster has forgotten the peer, so any keys that it still holds are unreachable.
            return Future.succeededFuture();
        }
        RedisAddress address = RedisAddress.tcp(peer.get().host(), peer.get().port());
        NodeSockets sockets = new NodeSockets(vertx, options.tls());
        return TimeLimit.within(
                        vertx,
                        REPLY_TIMEOUT_MILLIS,
                        sockets.connect(address)
                                .compose(socket -> RawCommands.logInToTarget(
                                                socket, options.credentials(), CONNECTION_NAME)
                                        .compose(in -> keys(socket, slots))))
                .eventually(sockets::close)
                .map(keys -> keys == 0 ? "" : "which already holds keys in these slots")
                .otherwise(silent -> "which does not respond")
                .compose(obstacle -> obstacle.isEmpty()
                        ? Future.succeededFuture()
                        : Future.failedFuture(MoveProblem.MOVED_BY_HAND.message("slots " + slots.abbreviated()
                                + " are being migrated manually to " + address + ", " + obstacle)));
    }

    private static Future<Long> keys(NetSocket socket, SlotSet slots) {
        RespWriter out = new RespWriter();
        slots.stream().forEach(slot -> out.command("CLUSTER", "COUNTKEYSINSLOT", Integer.toString(slot)));
        return RawCommands.sendAndReadLines(socket, out, slots.size())
                .map(replies -> replies.lines()
                        .mapToLong(line -> Long.parseLong(line.substring(1)))
                        .sum());
    }
}
