package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.RedisAddress;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeSockets;
import io.slotkeeper.bus.line.TimeLimit;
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
 * Slots that the node is to give away key by key ({@code MIGRATING}) while an operation copies them. A promotion may have left that
 * behind, or somebody moves them by hand. In the second case keys are at the other node that are nowhere else, and nobody can tell them from
 * copies.
 */
public final class OpenedByHand {
    private static final String NAME = "slotkeeper-look";
    private static final int ANSWER_MILLIS = 1500;

    private final Vertx vertx;
    private final AgentOptions options;
    private final NodeCommands node;

    public OpenedByHand(Vertx vertx, AgentOptions options, NodeCommands node) {
        this.vertx = vertx;
        this.options = options;
        this.node = node;
    }

    /**
     * Closes them, and those of its own that it has marked as imported since it was a replica of Valkey. Fails, and closes none, when the node
     * that they go to holds keys of them.
     */
    public Future<Void> close(SlotSet slots) {
        return node.run(NodeRequests.of("CLUSTER", "NODES")).compose(reply -> {
            ClusterNodesReply nodes = ClusterNodesReply.parse(reply.text());
            List<OpenSlotGroup> open = nodes.myself().openSlots().stream()
                    .filter(group -> group.direction() == Direction.MIGRATING)
                    .filter(group -> group.slots().intersects(slots))
                    .toList();
            SlotSet arrived = nodes.myself().imports().intersect(nodes.myself().slots());
            return Future.all(open.stream()
                            .map(group -> checkEmpty(
                                    nodes.node(group.peer()), group.slots().intersect(slots)))
                            .toList())
                    .compose(empty -> node.run(OpenSlotGroup.all(open).union(arrived).intersect(slots).stream()
                            .mapToObj(slot -> NodeRequests.of("CLUSTER", "SETSLOT", Integer.toString(slot), "STABLE"))
                            .toList()))
                    .mapEmpty();
        });
    }

    private Future<Void> checkEmpty(Optional<ClusterNodeLine> peer, SlotSet slots) {
        if (peer.isEmpty() || peer.get().host().isEmpty()) {
            // Forgotten by all: what it holds, if it is anywhere, is out of reach.
            return Future.succeededFuture();
        }
        RedisAddress address = RedisAddress.tcp(peer.get().host(), peer.get().port());
        NodeSockets sockets = new NodeSockets(vertx, options.tls());
        return TimeLimit.within(vertx, ANSWER_MILLIS, sockets.connect(address).compose(socket -> Dialogue.named(
                                socket, options.credentials(), NAME)
                        .compose(in -> keys(socket, slots))))
                .eventually(sockets::close)
                .map(keys -> keys == 0 ? "" : "which holds keys of them")
                .otherwise(silent -> "which does not answer")
                .compose(objection -> objection.isEmpty()
                        ? Future.succeededFuture()
                        : Future.failedFuture(MoveProblem.MOVED_BY_HAND.say(
                                "somebody moves slots " + slots + " by hand to " + address + ", " + objection)));
    }

    private static Future<Long> keys(NetSocket socket, SlotSet slots) {
        RespWriter out = new RespWriter();
        slots.stream().forEach(slot -> out.command("CLUSTER", "COUNTKEYSINSLOT", Integer.toString(slot)));
        return Dialogue.ask(socket, out, slots.size()).map(answers -> answers.lines()
                .mapToLong(line -> Long.parseLong(line.substring(1)))
                .sum());
    }
}
