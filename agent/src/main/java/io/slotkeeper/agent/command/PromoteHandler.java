package io.slotkeeper.agent.command;

import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.node.StaleReplica;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.agent.order.OrderHandler;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.agent.order.Retry;
import io.slotkeeper.agent.slots.SlotCommands;
import io.slotkeeper.core.decide.CatchUp;
import io.slotkeeper.core.decide.Takeover;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.CommandGuard.Refusal;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.FormerPrimary;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Makes the node the primary of its shard: waits until it has read the replication stream, then sends {@code CLUSTER FAILOVER TAKEOVER} and all
 * questions of the verification as one pipeline, so that one round trip decides. Marks of open slots, and {@code CLUSTER FORGET} of former
 * primaries whose claims the node has not heard of, are in one transaction with it. What the node says afterwards counts, not what it
 * answered to the takeover: that makes repeating harmless.
 */
final class PromoteHandler implements OrderHandler<Order.Promote> {
    private static final long LONGEST_WAIT_NANOS = 5_000_000_000L;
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

    /** What this process holds is what counts, as one that has started as a primary has yet to prove. */
    private static final Request MARK_AS_ELECTED = NodeRequests.configSet(SyncGuard.SETTING, SyncGuard.ELECTED.value());

    private final Vertx vertx;
    private final WatchedNode node;
    private final Polling polling;
    private final PromotionGuardian guardian;
    private final Runnable hastenRejoin;
    private final OpenTakeovers takeovers = new OpenTakeovers();

    /** @param hastenRejoin has the node, which is a primary now, accept writes soon after its cluster was in a minority */
    PromoteHandler(Vertx vertx, WatchedNode node, PromotionGuardian guardian, Runnable hastenRejoin) {
        this.vertx = vertx;
        this.node = node;
        this.polling = new Polling(vertx, node);
        this.guardian = guardian;
        this.hastenRejoin = hastenRejoin;
    }

    @Override
    public Future<Outcome> handle(Order.Promote order, Permit permit) {
        return unheard(order)
                .compose(unheard -> unheard.isEmpty()
                        ? refreshFor(order).compose(read -> promote(order, permit))
                        : Future.succeededFuture(Outcome.failed(
                                "the node has not heard yet that slots " + unheard + " belong to another shard")));
    }

    OpenTakeovers takeovers() {
        return takeovers;
    }

    /** Most promotions save the round trip. What the node has said of slots and their marks may be a second old. */
    private Future<Void> refreshFor(Order.Promote order) {
        boolean known = node.isViewFresh()
                && order.marks().isEmpty()
                && slotsOf(takeover(order), Takeover::added).isEmpty();
        return known ? Future.succeededFuture() : node.refresh();
    }

    private Future<Outcome> promote(Order.Promote order, Permit permit) {
        Optional<String> objection = guardian.objection(order);
        if (objection.isPresent()) {
            return promised(objection.get());
        }
        return order.minOffset() > 0 ? afterOffset(order, permit) : afterCatchUp(order, permit);
    }

    /** A failover: nobody knows where the stream ends. */
    private Future<Outcome> afterCatchUp(Order.Promote order, Permit permit) {
        CatchUp catchUp = new CatchUp(permit.remainingNanos(LONGEST_WAIT_NANOS), System.nanoTime());
        return polling.until(info -> info.tellsRole()
                        ? catchUp.isOverAfter(info.linkUp(), info.readOffset(), System.nanoTime())
                        : catchUp.isInVainAfterRefusal(System.nanoTime()))
                .compose(last -> last.tellsRole()
                        ? takeOverInTime(order, permit)
                        : node.refresh().map(read -> afterRefusal()));
    }

    /** If the script has ended since, a failure would make the leader pass over a node that can be promoted now. */
    private Outcome afterRefusal() {
        Outcome outcome = node.isViewFresh()
                ? Outcome.unknown("the node was busy until now")
                : Outcome.failed("the node refuses to say how far it has read");
        return outcome.read();
    }

    /** A node that has refused a probe meanwhile has to say again which process it is. */
    private Future<Outcome> takeOverInTime(Order.Promote order, Permit permit) {
        return (node.isViewFresh() ? Future.<Void>succeededFuture() : node.refresh()).compose(read -> permit.refusal()
                .map(PromoteHandler::outdated)
                .map(Future::succeededFuture)
                .orElseGet(() -> takeOver(order, permit)));
    }

    /** The leader repeats an order whose outcome is unknown. A refusal for lateness would have it pass over a node that was only busy. */
    private static Outcome outdated(Refusal refusal) {
        return refusal.result() == Result.REFUSED_LATE
                ? Outcome.unknown("the node did not answer in time")
                : Outcome.refused(refusal);
    }

    /** A switchover. */
    private Future<Outcome> afterOffset(Order.Promote order, Permit permit) {
        return polling.until(
                        info -> info.isPrimary() || hasReceived(info, order), permit.remainingNanos(LONGEST_WAIT_NANOS))
                .compose(info -> {
                    if (!info.isPrimary() && !hasReceived(info, order)) {
                        return Future.succeededFuture(
                                Outcome.failed("the node has received the replication stream up to " + info.offset()
                                        + " with the link to its primary " + (info.linkUp() ? "up" : "down")
                                        + ", not to "
                                        + order.minOffset() + " of history " + order.history()
                                        + ", when the time was over"));
                    }
                    Optional<Refusal> refusal = permit.refusal();
                    return refusal.isPresent()
                            ? Future.succeededFuture(Outcome.refused(refusal.get()))
                            : takeOver(order, permit);
                });
    }

    /** An offset counts only while the link is up: one of an earlier link may belong to another history. */
    private static boolean hasReceived(InfoReply info, Order.Promote order) {
        boolean same = order.history().isEmpty() || info.text("master_replid").equals(order.history());
        return same && info.linkUp() && info.offset() >= order.minOffset();
    }

    /** The promises are looked at in the same turn of the event loop in which the takeover is sent. */
    private Future<Outcome> takeOver(Order.Promote order, Permit permit) {
        Optional<String> objection = guardian.objection(order);
        if (objection.isPresent()) {
            return promised(objection.get());
        }
        if (!order.isFor(runId())) {
            return Future.succeededFuture(Outcome.failed("the node is not known to be the process that was chosen"));
        }
        Optional<Takeover> slots = takeover(order);
        if (isUnaware(slots)) {
            // As a primary without slots it could only delete its keys.
            return Future.succeededFuture(Outcome.failed(
                    "the node has not heard yet that slots " + order.slots() + " are those of its primary"));
        }
        guardian.promoting(order, permit.guard());
        Optional<NodeId> before = node.state().view().flatMap(NodeView::primary);
        boolean unannounced = !slotsOf(slots, Takeover::added).isEmpty();
        return takeovers
                .track(send(order, slots, permit), node)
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
    private Future<List<NodeReply>> send(Order.Promote order, Optional<Takeover> slots, Permit permit) {
        if (!mayBeValkey()) {
            return node.runAndRead(takeOverRequests(order, slots, TAKEOVER));
        }
        return node.runAndRead(takeOverRequests(order, slots, UNREPLICATED_TAKEOVER))
                .compose(replies -> StaleReplica.hasRefused(replies) && maySendAgain(order, permit)
                        ? StaleReplica.run(
                                node::runAndRead, takeOverRequests(order, takeover(order), UNREPLICATED_TAKEOVER))
                        : Future.succeededFuture(replies))
                .compose(replies -> maySendAgain(order, permit)
                        ? node.runAndRead(takeOverRequests(order, takeover(order), TAKEOVER))
                        : Future.succeededFuture(replies));
    }

    private boolean maySendAgain(Order.Promote order, Permit permit) {
        return takeover(order).isPresent()
                && order.isFor(runId())
                && permit.refusal().isEmpty()
                && guardian.objection(order).isEmpty();
    }

    private boolean mayBeValkey() {
        return node.state().view().filter(NodeView::mayBeValkey).isPresent();
    }

    /** Of the process at the other end of the connection; empty while it has not said so. */
    private String runId() {
        return node.state()
                .view()
                .filter(view -> node.isViewFresh())
                .map(NodeView::runId)
                .orElse("");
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
     * them, and Valkey 9 ends by a failed assertion when a primary with replicas is told of slots within a transaction.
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
            requests.add(0, MARK_AS_ELECTED);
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

    private static Future<Outcome> promised(String objection) {
        return Future.succeededFuture(new Outcome(Result.REFUSED_PROMISED, objection, -1, true));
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
