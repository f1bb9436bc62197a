package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.copy.SlotCopy;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.order.OrderHandler;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.agent.slots.KeyLister.Holding;
import io.slotkeeper.agent.slots.SlotLanes.Saying;
import io.slotkeeper.core.protocol.MoveFigures;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Deletes leftover keys from slots that the node does not own (see {@link KeyDeletion} and {@link ReplicaCopies}). The
 * slots are set to IMPORTING meanwhile, because the node otherwise refuses to delete their keys, and Redis 8.4 also
 * hides them. Connections that are still copying keys into the slots are closed first.
 */
public final class PurgeSlotsHandler implements OrderHandler<SlotOrder.PurgeSlots> {
    /** The error for setting a slot that the node owns to IMPORTING. The keys of such a slot are never hidden. */
    private static final String OWN_SLOT = "already the owner";

    private static final Pattern COPY =
            Pattern.compile("^id=(\\d+) .* name=" + SlotCopy.CONNECTION_NAME + "([0-9,-]+) ", Pattern.MULTILINE);

    /**
     * How long to wait for blocked clients. Redis redirects them to the key's new owner about once a second. If the key
     * is deleted before that, the client is notified that the key no longer exists.
     */
    private static final long REDIRECTED_MILLIS = 1100;

    private static final Request CLIENTS = NodeRequests.of("INFO", "clients");

    private final Vertx vertx;
    private final NodeCommands node;
    private final SlotLanes lanes;
    private final ReplicaCopies replicas;
    /**
     * For each running purge, the slots in which the node had keys at the start. Clients that were blocked on those
     * keys have been redirected.
     */
    private final Map<SlotSet, SlotSet> held = new HashMap<>();

    public PurgeSlotsHandler(Vertx vertx, AgentOptions options, NodeCommands node, SlotLanes lanes) {
        this.replicas = new ReplicaCopies(vertx, options, node);
        this.vertx = vertx;
        this.node = node;
        this.lanes = lanes;
    }

    @Override
    public Future<Outcome> handle(SlotOrder.PurgeSlots order, Permit permit) {
        long until = System.nanoTime() + order.maxMillis() * 1_000_000;
        return node.run(NodeRequests.of("CLIENT", "LIST", "TYPE", "normal"))
                .compose(clients -> endCopies(clients.text(), order.slots()))
                .compose(ended -> look(order, permit, until))
                .recover(Outcome::givenUp);
    }

    /**
     * Counts the keys again, regardless of earlier counts, and purges what is left. On a server that hides keys, the
     * count is valid only if the slots could be set to IMPORTING.
     */
    private Future<Outcome> look(SlotOrder.PurgeSlots order, Permit permit, long until) {
        return HiddenKeys.areHiddenBy(node).compose(hides -> show(order, hides)
                .compose(refused -> refused.map(Future::succeededFuture).orElseGet(() -> count(order.slots(), hides)
                        .compose(holding -> purge(order, permit, holding, until), Outcome::givenUp))));
    }

    /** Makes hidden keys visible. Returns empty on success, or else the failure. */
    private Future<Optional<Outcome>> show(SlotOrder.PurgeSlots order, boolean hides) {
        return hides
                ? node.run(marks(order))
                        .map(marked -> refusal(
                                marked.stream().filter(reply -> !reply.error().contains(OWN_SLOT))))
                : Future.succeededFuture(Optional.empty());
    }

    private Future<List<Holding>> count(SlotSet slots, boolean hides) {
        return node.run(SlotCommands.count(slots))
                .map(counts -> Holding.of(slots, counts))
                .compose(holding -> hides && holding.isEmpty()
                        ? HiddenKeys.requireShown(node, slots).map(holding)
                        : Future.succeededFuture(holding));
    }

    private static Optional<Outcome> refusal(Stream<NodeReply> marked) {
        return marked.filter(NodeReply::isError)
                .findFirst()
                .map(refused -> Outcome.failed("the leftover keys cannot be deleted: " + refused.error()));
    }

    private static List<Request> marks(SlotOrder.PurgeSlots order) {
        return order.slots().stream()
                .mapToObj(slot -> SlotCommands.mark(SlotMark.Kind.IMPORTING, slot, order.owner()))
                .toList();
    }

    private Future<?> endCopies(String clients, SlotSet slots) {
        List<Request> kills = new ArrayList<>();
        Matcher copy = COPY.matcher(clients);
        while (copy.find()) {
            if (SlotSet.parse(copy.group(2)).intersects(slots)) {
                kills.add(NodeRequests.of("CLIENT", "KILL", "ID", copy.group(1)));
            }
        }
        return kills.isEmpty() ? Future.succeededFuture() : node.run(kills);
    }

    private Future<Outcome> purge(SlotOrder.PurgeSlots order, Permit permit, List<Holding> holding, long until) {
        if (holding.isEmpty()) {
            return purgeReplicas(order, permit);
        }
        if (!held.containsKey(order.slots())) {
            held.put(
                    order.slots(),
                    SlotSet.of(holding.stream()
                            .map(slot -> SlotRange.of(slot.slot()))
                            .toList()));
            return node.run(CLIENTS)
                    .compose(clients -> InfoReply.parse(clients.text()).number("blocked_clients", 0) > 0
                            ? vertx.timer(REDIRECTED_MILLIS).<Void>mapEmpty()
                            : Future.<Void>succeededFuture())
                    .compose(waited -> permit.demanded())
                    .compose(permitted -> purge(order, permit, holding, until), Outcome::givenUp);
        }
        return onceMarked(order, holding, () -> KeyDeletion.run(node, holding, until)
                .compose(inTime -> inTime ? look(order, permit, until) : unfinished()));
    }

    /**
     * Deletes keys that only replicas still hold. Gossip deletes either all keys of a slot or none, so only slots that
     * were already empty on the primary are checked.
     */
    private Future<Outcome> purgeReplicas(SlotOrder.PurgeSlots order, Permit permit) {
        SlotSet untouched = order.slots().minus(held.getOrDefault(order.slots(), SlotSet.empty()));
        return replicas.find(untouched)
                .compose(found -> found.isEmpty()
                        ? close(order)
                        : permit.demanded().compose(permitted -> purgeReplica(order, found.get())))
                .recover(Outcome::givenUp);
    }

    /**
     * Deletes one replica's leftover keys. The time limit starts only now, because a slow replica might otherwise use
     * it up on every attempt.
     */
    private Future<Outcome> purgeReplica(SlotOrder.PurgeSlots order, ReplicaCopies.Found found) {
        long until = System.nanoTime() + order.maxMillis() * 1_000_000;
        return onceMarked(order, found.slots(), () -> replicas.delete(found, until)
                .compose(possible -> possible ? unfinished() : close(order)));
    }

    private Future<Outcome> onceMarked(
            SlotOrder.PurgeSlots order, List<Holding> holding, Supplier<Future<Outcome>> delete) {
        List<Integer> slots = holding.stream().map(Holding::slot).toList();
        return open(order, slots)
                .compose(marked ->
                        refusal(marked.stream()).map(Future::succeededFuture).orElseGet(delete));
    }

    /**
     * Sets the slots to IMPORTING, skipping those that already are. On Valkey this may take longer than one command
     * allows, and the next command must make progress.
     *
     * <p>A node refuses all commands for a slot without a known owner, for example after the previous owner has become
     * a replica. While it imports a slot, it does not learn a new owner by gossip. Unassigned slots are therefore
     * assigned to their owner explicitly.
     */
    private Future<List<NodeReply>> open(SlotOrder.PurgeSlots order, List<Integer> slots) {
        return node.run(NodeRequests.of("CLUSTER", "NODES")).compose(reply -> {
            ClusterNodesReply nodes = ClusterNodesReply.parse(reply.text());
            if (nodes.myself().primary().isPresent()) {
                return Future.succeededFuture(List.of(NodeReply.error("the node is a replica")));
            }
            SlotSet owned = nodes.lines().stream().map(ClusterNodeLine::slots).reduce(SlotSet.empty(), SlotSet::union);
            // Do not skip slots that the node owns: it refuses to set them to IMPORTING, and that error protects their
            // keys.
            SlotSet marked = nodes.myself().imports().minus(nodes.myself().slots());
            List<Saying> sayings = new ArrayList<>();
            for (int slot : slots) {
                if (!owned.contains(slot)) {
                    SlotCommands.set(SlotMark.Kind.IMPORTING, slot, order.owner())
                            .forEach(request -> sayings.add(new Saying(slot, request)));
                } else if (!marked.contains(slot)) {
                    sayings.add(new Saying(slot, SlotCommands.mark(SlotMark.Kind.IMPORTING, slot, order.owner())));
                }
            }
            return sayings.isEmpty() ? Future.succeededFuture(List.of()) : lanes.say(sayings);
        });
    }

    private static Future<Outcome> unfinished() {
        return Future.succeededFuture(Outcome.DONE.with(new MoveFigures(0, 0, 1, 0).toMap()));
    }

    /**
     * Clears the IMPORTING state and waits until a replica has received the deletions, so that a promoted replica does
     * not hold the keys either.
     */
    private Future<Outcome> close(SlotOrder.PurgeSlots order) {
        held.remove(order.slots());
        return node.run(NodeRequests.of("CLUSTER", "NODES"))
                .map(reply -> OpenSlotGroup.all(
                                ClusterNodesReply.parse(reply.text()).myself().openSlots())
                        .intersect(order.slots()))
                // Clear all slots, not only the open ones: a Valkey replica may keep an IMPORTING state that its
                // primary has lost.
                .compose(openSlots -> openSlots.isEmpty()
                        ? Future.succeededFuture()
                        : lanes.say(order.slots().stream()
                                .mapToObj(slot -> new Saying(slot, SlotCommands.close(slot)))
                                .toList()))
                .compose(closed -> node.run(NodeRequests.INFO_REPLICATION))
                .map(replication -> InfoReply.parse(replication.text()))
                .compose(info -> info.onlineReplicas() > 0
                        ? ReplicaConfirmation.await(node, info.offset())
                        : Future.succeededFuture(true))
                .compose(confirmed -> confirmed
                        ? Future.succeededFuture(Outcome.DONE.with(new MoveFigures(0, 0, 0, 0).toMap()))
                        : unfinished());
    }
}
