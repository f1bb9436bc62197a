package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.driver.OpenTakeovers;
import io.slotkeeper.agent.driver.Promotion;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.node.StaleReplica;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Retry;
import io.slotkeeper.agent.slots.SlotCommands;
import io.slotkeeper.core.driver.cluster.Takeover;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.FormerPrimary;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Sends {@code CLUSTER FAILOVER TAKEOVER} and the probe that verifies it as one pipeline, so that one round trip decides. The states of open
 * slots, and {@code CLUSTER FORGET} of former primaries whose claims the node has not received, are in one transaction with the takeover.
 */
final class ClusterPromotion implements Promotion {
    private static final long LONGEST_HEARSAY_NANOS = 1_000_000_000L;
    /** Without the slots of its primary a node cannot be promoted anyway, and then another one is chosen. */
    private static final long LONGEST_UNAWARE_NANOS = 200_000_000L;
    /** Nodes shake hands ten times a second. */
    private static final long LONGEST_PARTIAL_NANOS = 500_000_000L;

    private static final long HEARSAY_POLL_MILLIS = 2;
    private static final Request TAKEOVER = NodeRequests.of("CLUSTER", "FAILOVER", "TAKEOVER");

    /**
     * Valkey 9 deletes keys of other nodes' slots with a takeover, and then passes that on as a write: its replicas end by it, and the node takes
     * over again whenever it reads its append-only file.
     */
    private static final Request UNREPLICATED_TAKEOVER = NodeRequests.of(
            "EVAL", "redis.set_repl(redis.REPL_NONE) return redis.call('CLUSTER', 'FAILOVER', 'TAKEOVER')", "0");

    private final Vertx vertx;
    private final WatchedNode node;
    private final Runnable hastenRejoin;

    /** @param hastenRejoin makes the new primary accept writes soon after its cluster was in a minority */
    ClusterPromotion(Vertx vertx, WatchedNode node, Runnable hastenRejoin) {
        this.vertx = vertx;
        this.node = node;
        this.hastenRejoin = hastenRejoin;
    }

    @Override
    public Future<Optional<String>> prepare(Order.Promote order) {
        return unheard(order)
                .compose(unheard -> unheard.isEmpty()
                        ? refreshFor(order).map(Optional.<String>empty())
                        : Future.succeededFuture(Optional.of(
                                "the node has not heard yet that slots " + unheard + " belong to another shard")));
    }

    /** Most promotions save the round trip. What the node has said of slots and their marks may be a second old. */
    private Future<Void> refreshFor(Order.Promote order) {
        boolean known = node.isViewFresh()
                && order.marks().isEmpty()
                && slotsOf(takeover(order), Takeover::added).isEmpty();
        return known ? Future.succeededFuture() : node.refresh();
    }

    /** As a primary without slots, the node could only delete its keys. */
    @Override
    public Optional<String> obstacle(Order.Promote order) {
        return isUnaware(takeover(order))
                ? Optional.of("the node has not heard yet that slots " + order.slots() + " are those of its primary")
                : Optional.empty();
    }

    @Override
    public Future<Outcome> execute(Order.Promote order, OpenTakeovers takeovers, BooleanSupplier stillAllowed) {
        Optional<Takeover> slots = takeover(order);
        Optional<NodeId> before = node.state().view().flatMap(NodeView::primary);
        boolean unannounced = !slotsOf(slots, Takeover::added).isEmpty();
        return takeovers
                .track(send(order, slots, stillAllowed), node)
                .compose(replies ->
                        unannounced ? node.run(introductions()).map(told -> replies) : Future.succeededFuture(replies))
                .compose(replies -> {
                    Outcome outcome = verified(order.slots(), TakeoverCommands.error(replies))
                            .read();
                    Optional<NodeId> rival = before.filter(this::isTied);
                    return rival.isEmpty()
                            ? Future.succeededFuture(outcome)
                            : node.runAndRead(List.of(NodeRequests.of(
                                            "CLUSTER", "FORGET", rival.get().hex())))
                                    .map(forgotten -> outcome);
                })
                .onSuccess(outcome -> hasten());
    }

    /** Where scripts are not allowed, a shard with a primary is better than one without. */
    private Future<List<NodeReply>> send(Order.Promote order, Optional<Takeover> slots, BooleanSupplier stillAllowed) {
        if (!mayBeValkey()) {
            return node.runAndRead(takeOverRequests(order, slots, TAKEOVER));
        }
        return node.runAndRead(takeOverRequests(order, slots, UNREPLICATED_TAKEOVER))
                .compose(replies -> StaleReplica.hasRefused(replies) && maySendAgain(order, stillAllowed)
                        ? StaleReplica.run(
                                node::runAndRead, takeOverRequests(order, takeover(order), UNREPLICATED_TAKEOVER))
                        : Future.succeededFuture(replies))
                .compose(replies -> maySendAgain(order, stillAllowed)
                        ? node.runAndRead(takeOverRequests(order, takeover(order), TAKEOVER))
                        : Future.succeededFuture(replies));
    }

    private boolean maySendAgain(Order.Promote order, BooleanSupplier stillAllowed) {
        return takeover(order).isPresent() && stillAllowed.getAsBoolean();
    }

    private boolean mayBeValkey() {
        return node.state().view().filter(NodeView::mayBeValkey).isPresent();
    }

    /** A node that has not seen most primaries for long goes on refusing writes for seconds after they are there. */
    private void hasten() {
        boolean refuses = node.state()
                .view()
                .filter(view -> view.role() == NodeRole.PRIMARY && !view.clusterOk())
                .isPresent();
        if (refuses) {
            hastenRejoin.run();
        }
    }

    /**
     * The takeover keeps a config epoch that is the highest known, and a replica of Redis 6.2 that has restarted has its primary's, from its file. Redis
     * would settle the tie by the ids of the two, so the node must not hear of the one before it until the leader has seen to it.
     */
    private boolean isTied(NodeId before) {
        long own = node.state()
                .view()
                .filter(view -> view.role() == NodeRole.PRIMARY)
                .map(NodeView::configEpoch)
                .orElse(Long.MAX_VALUE);
        return node.clusterNodes()
                .flatMap(nodes -> nodes.node(before))
                .filter(line -> line.configEpoch() >= own)
                .isPresent();
    }

    /**
     * The marks come with the promotion, in one step: a moved key must never look missing. A node that is promoted already has
     * them, and Valkey 9 fails an assertion when a primary with replicas receives slot commands in a transaction.
     */
    private List<Request> takeOverRequests(Order.Promote order, Optional<Takeover> slots, Request takeover) {
        List<Request> requests = TakeoverCommands.around(takeover, slots, node);
        slots.map(Takeover::marks).orElse(order.marks()).forEach(mark -> mark.slots().stream()
                .forEach(slot -> requests.addAll(SlotCommands.set(mark.kind(), slot, mark.node()))));
        order.formers().stream()
                .filter(this::isUnheard)
                .forEach(former -> requests.add(
                        NodeRequests.of("CLUSTER", "FORGET", former.node().hex())));
        boolean promoted = node.state()
                .view()
                .filter(view -> view.role() == NodeRole.PRIMARY)
                .isPresent();
        if (!promoted && requests.size() > 1) {
            requests.add(0, NodeRequests.of("MULTI"));
            requests.add(NodeRequests.of("EXEC"));
        }
        if (!promoted && node.state().view().filter(NodeView::syncHeld).isPresent()) {
            requests.add(0, NodeRequests.MARK_AS_ELECTED);
        }
        return requests;
    }

    /**
     * The takeover takes the next config epoch after those that the node has heard of. When it does not follow the
     * former primary yet, or that one has a newer epoch since, this need not be above the former primary's.
     */
    private boolean isUnheard(FormerPrimary former) {
        boolean follows = node.state()
                .view()
                .flatMap(NodeView::primary)
                .filter(former.node()::equals)
                .isPresent();
        return node.clusterNodes()
                .flatMap(nodes -> nodes.node(former.node()))
                .filter(line -> !follows || line.configEpoch() < former.configEpoch())
                .isPresent();
    }

    /**
     * A replica that still takes its shard for the owner of slots that have gone to another would claim them with a younger
     * config epoch, and their owner would delete its keys. One that takes the primary before its own for the owner of the shard's slots
     * would get none. It hears of the owner within milliseconds.
     */
    private Future<SlotSet> unheard(Order.Promote order) {
        long start = System.nanoTime();
        return Retry.until(
                () -> {
                    Optional<Takeover> slots = takeover(order);
                    SlotSet unheard = slotsOf(slots, Takeover::foreign);
                    long waited = System.nanoTime() - start;
                    boolean over =
                            unheard.isEmpty() ? waited >= patienceNanos(order, slots) : waited > LONGEST_HEARSAY_NANOS;
                    return Future.succeededFuture(over ? Optional.of(unheard) : Optional.empty());
                },
                () -> node.refresh().compose(read -> vertx.timer(HEARSAY_POLL_MILLIS)));
    }

    /** Only a switchover waits to hear of the last slots: its old primary is there to tell, and would have to copy all again. */
    private static long patienceNanos(Order.Promote order, Optional<Takeover> takeover) {
        if (order.minOffset() > 0 && takeover.filter(Takeover::isPartial).isPresent()) {
            return LONGEST_PARTIAL_NANOS;
        }
        return isUnaware(takeover) ? LONGEST_UNAWARE_NANOS : 0;
    }

    private static boolean isUnaware(Optional<Takeover> takeover) {
        return takeover.filter(Takeover::isInVain).isPresent();
    }

    private static SlotSet slotsOf(Optional<Takeover> takeover, Function<Takeover, SlotSet> which) {
        return takeover.map(which).orElse(SlotSet.empty());
    }

    /** By what the node has said last; empty when it is no replica. */
    private Optional<Takeover> takeover(Order.Promote order) {
        return node.state()
                .view()
                .filter(view -> view.role() == NodeRole.REPLICA)
                .flatMap(view -> node.clusterNodes())
                .map(nodes -> new Takeover(
                        order,
                        followed().map(ClusterNodeLine::slots),
                        ofUpperPrimary(),
                        nodes.lines().stream().map(ClusterNodeLine::slots).toList()));
    }

    private SlotSet ofUpperPrimary() {
        return followed()
                .flatMap(ClusterNodeLine::primary)
                .flatMap(upper -> node.clusterNodes().flatMap(nodes -> nodes.node(upper)))
                .map(ClusterNodeLine::slots)
                .orElse(SlotSet.empty());
    }

    /** The takeover told all others of the slots that it brought; a handshake tells of all. */
    private List<Request> introductions() {
        return node.state()
                .view()
                .flatMap(view -> node.clusterNodes().map(nodes -> SlotCommands.meetAll(nodes, view.id())))
                .orElse(List.of());
    }

    private Optional<ClusterNodeLine> followed() {
        return node.state().view().flatMap(NodeView::primary).flatMap(primary -> node.clusterNodes()
                .flatMap(nodes -> nodes.node(primary)));
    }

    private Outcome verified(SlotSet slots, String error) {
        if (!node.isViewFresh()) {
            return Outcome.unknown("the node answered the takeover (" + error + ") but not what it is now");
        }
        Optional<NodeView> view = node.state().view();
        if (view.filter(v -> v.isPrimaryOf(slots)).isPresent()) {
            return Outcome.DONE;
        }
        boolean primary = view.filter(v -> v.role() == NodeRole.PRIMARY).isPresent();
        String state = primary ? "it owns none of the slots " + slots : "it is no primary";
        return Outcome.failed("the node was not promoted: " + (error.isEmpty() ? state : error + "; " + state));
    }
}
