package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.node.ServingNode;
import io.slotkeeper.agent.order.OrderHandler;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.agent.slots.SlotLanes.Saying;
import io.slotkeeper.core.protocol.CommandGuard.Refusal;
import io.slotkeeper.core.protocol.KeysLeft;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Sets the owner or the migration state of slots on a primary with {@code CLUSTER SETSLOT}. Slots that already have the
 * requested state are skipped, because Valkey blocks the connection for a millisecond or more after each command while
 * it waits for its replicas. A replica learns slot owners only from primaries, so on a replica the handler just waits
 * for that.
 */
public final class SetSlotsHandler implements OrderHandler<SlotOrder.SetSlots> {
    private static final long LONGEST_WAIT_NANOS = 2_000_000_000L;
    /** Nodes perform handshakes ten times a second, and each poll costs a full {@code CLUSTER NODES}. */
    private static final long POLL_MILLIS = 25;
    /** Large enough to make the round trip negligible, and small enough to notice newer commands between batches. */
    private static final int BATCH = 200;

    private static final String HOLDS_KEYS = "still hold keys";

    private final Vertx vertx;
    private final NodeWatch node;
    private final SlotLanes lanes;

    public SetSlotsHandler(Vertx vertx, NodeWatch node, SlotLanes lanes) {
        this.vertx = vertx;
        this.node = node;
        this.lanes = lanes;
    }

    @Override
    public Future<Outcome> handle(SlotOrder.SetSlots order, Permit permit) {
        Future<Outcome> done = Future.succeededFuture(Outcome.DONE);
        for (SlotMark mark : order.marks()) {
            done = done.compose(before -> before.text().isEmpty() ? set(mark, permit) : Future.succeededFuture(before));
        }
        return done;
    }

    private Future<Outcome> set(SlotMark mark, Permit permit) {
        Optional<NodeView> view = node.state().view();
        boolean replica = view.filter(v -> v.role() == NodeRole.REPLICA).isPresent();
        boolean own = view.filter(v -> v.id().equals(mark.node())).isPresent();
        if (replica) {
            return mark.kind() == SlotMark.Kind.NODE
                    ? hear(mark, System.nanoTime())
                    : Future.succeededFuture(Outcome.failed("the node is a replica; slot states can be set only on a primary"));
        }
        if (mark.kind() == SlotMark.Kind.IMPORTING) {
            return raiseEpoch().compose(raised -> tell(mark, permit));
        }
        if (mark.kind() == SlotMark.Kind.NODE && own) {
            return tell(mark, permit).compose(outcome -> announce(mark).map(told -> outcome));
        }
        return mark.kind() == SlotMark.Kind.STABLE && !own ? giveUp(mark, permit) : tell(mark, permit);
    }

    /**
     * Announces the node's slots to all other nodes. A node that takes slots without importing them does not announce
     * them by itself.
     */
    private Future<List<NodeReply>> announce(SlotMark mark) {
        return node.clusterNodes()
                .map(nodes -> SlotCommands.meetAll(nodes, mark.node()))
                .filter(requests -> !requests.isEmpty())
                .map(node::run)
                .orElse(Future.succeededFuture(List.of()));
    }

    /**
     * Raises the config epoch when the import starts, and sends it to the replicas at once with {@code CLUSTER MEET}.
     * Otherwise the node would raise its epoch on taking over the slots, and might die before its replicas learned of
     * that. A replica would then be promoted with the same epoch, and the node could take the shard back when it
     * returns.
     */
    private Future<List<NodeReply>> raiseEpoch() {
        List<Request> requests = new ArrayList<>(List.of(NodeRequests.of("CLUSTER", "BUMPEPOCH")));
        node.clusterNodes().ifPresent(nodes -> nodes.lines().stream()
                .filter(line -> line.primary().equals(Optional.of(nodes.myself().id()))
                        && !line.host().isEmpty())
                .forEach(line -> requests.add(SlotCommands.meet(line))));
        return node.run(requests);
    }

    private Future<Outcome> tell(SlotMark mark, Permit permit) {
        long until = System.nanoTime() + LONGEST_WAIT_NANOS;
        return node.refresh().compose(read -> say(untold(mark), until, permit)).compose(outcome -> node.refresh()
                .map(told -> outcome.read()));
    }

    /**
     * Sends the requests in batches until the deadline. The rest is sent when the command is repeated, unless a newer
     * command has arrived.
     */
    private Future<Outcome> say(List<Saying> sayings, long until, Permit permit) {
        if (sayings.isEmpty()) {
            return Future.succeededFuture(Outcome.DONE);
        }
        if (System.nanoTime() - until > 0) {
            return Future.succeededFuture(Outcome.failed("the node is slow to run CLUSTER SETSLOT; the remaining slots are set on the next attempt"));
        }
        Optional<Refusal> refusal = permit.refusal();
        if (refusal.isPresent()) {
            return Future.succeededFuture(Outcome.failed(refusal.get().text()));
        }
        List<Saying> some = sayings.subList(0, Math.min(BATCH, sayings.size()));
        return lanes.say(some).compose(replies -> {
            Outcome outcome = outcome(some, replies);
            return outcome.text().isEmpty()
                    ? say(sayings.subList(some.size(), sayings.size()), until, permit)
                    : Future.succeededFuture(outcome);
        });
    }

    private static Outcome outcome(List<Saying> sayings, List<NodeReply> replies) {
        for (int i = 0; i < replies.size(); i++) {
            NodeReply reply = replies.get(i);
            if (reply.isError()) {
                int slot = sayings.get(i).slot();
                return Outcome.failed(
                        reply.error().contains(HOLDS_KEYS)
                                ? KeysLeft.say(slot)
                                : "the node refused to set slot " + slot + ": " + reply.error());
            }
        }
        return Outcome.DONE;
    }

    /**
     * Returns the requests for the slots that do not have the requested state yet, according to the latest
     * {@code CLUSTER NODES}.
     */
    private List<Saying> untold(SlotMark mark) {
        List<OpenSlotGroup> marked =
                node.clusterNodes().map(nodes -> nodes.myself().openSlots()).orElse(List.of());
        SlotSet open = OpenSlotGroup.all(marked);
        SlotSet owned = node.clusterNodes()
                .flatMap(nodes -> nodes.node(mark.node()))
                .map(ClusterNodeLine::slots)
                .orElse(SlotSet.empty());
        SlotSet known =
                switch (mark.kind()) {
                    case NODE -> owned.minus(open);
                    case STABLE -> SlotSet.all().minus(open);
                    case IMPORTING ->
                        owned.intersect(OpenSlotGroup.all(marked.stream()
                                .filter(group -> group.direction() == OpenSlotGroup.Direction.IMPORTING
                                        && group.peer().equals(mark.node()))
                                .toList()));
                    case MIGRATING -> SlotSet.empty();
                };
        boolean onItsWay = mark.kind() == SlotMark.Kind.IMPORTING;
        return mark.slots().minus(known).stream()
                .boxed()
                .flatMap(slot -> (onItsWay && owned.contains(slot)
                                ? Stream.of(SlotCommands.mark(mark.kind(), slot, mark.node()))
                                : SlotCommands.set(mark.kind(), slot, mark.node()).stream())
                        .map(request -> new Saying(slot, request)))
                .toList();
    }

    /**
     * Clears the state of slots that the node does not own. Fails if the node holds a key in them, which a client may
     * have created during the migration.
     */
    private Future<Outcome> giveUp(SlotMark mark, Permit permit) {
        int[] slots = mark.slots().stream().toArray();
        List<Request> counts = SlotCommands.count(mark.slots());
        return new ServingNode(node).run(counts).compose(replies -> {
            for (int i = 0; i < slots.length; i++) {
                if (replies.get(i).number() > 0) {
                    return Future.succeededFuture(Outcome.failed(KeysLeft.say(slots[i])));
                }
            }
            return OtherDatabases.count(node, mark.slots())
                    .compose(others -> others.keys() == 0
                            ? tell(mark, permit)
                            : Future.succeededFuture(
                                    Outcome.failed(KeysLeft.say(others.slots().first()))));
        });
    }

    private Future<Outcome> hear(SlotMark mark, long since) {
        return node.refresh().compose(read -> {
            if (believes(mark)) {
                return Future.succeededFuture(Outcome.DONE.read());
            }
            if (System.nanoTime() - since > LONGEST_WAIT_NANOS) {
                return Future.succeededFuture(
                        Outcome.failed("the replica has not yet learned that " + mark.node() + " owns the slots"));
            }
            return vertx.timer(POLL_MILLIS).compose(tick -> hear(mark, since));
        });
    }

    private boolean believes(SlotMark mark) {
        return node.clusterNodes()
                .flatMap(nodes -> nodes.node(mark.node()))
                .filter(line -> line.slots().containsAll(mark.slots()))
                .isPresent();
    }
}
