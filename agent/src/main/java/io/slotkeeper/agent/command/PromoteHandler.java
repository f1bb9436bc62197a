package io.slotkeeper.agent.command;

import io.slotkeeper.agent.driver.OpenTakeovers;
import io.slotkeeper.agent.driver.Promotion;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.agent.order.OrderHandler;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.core.decide.CatchUp;
import io.slotkeeper.core.protocol.CommandGuard.Refusal;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;

/**
 * Makes the node the primary of its shard. Waits until it has read the replication stream, checks the deadline and the agent's promises, and
 * leaves the change of role to the driver's {@link Promotion}.
 */
final class PromoteHandler implements OrderHandler<Order.Promote> {
    private static final long LONGEST_WAIT_NANOS = 5_000_000_000L;

    private final WatchedNode node;
    private final Promotion promotion;
    private final Polling polling;
    private final PromotionGuardian guardian;
    private final OpenTakeovers takeovers = new OpenTakeovers();

    PromoteHandler(Vertx vertx, WatchedNode node, Promotion promotion, PromotionGuardian guardian) {
        this.node = node;
        this.promotion = promotion;
        this.polling = new Polling(vertx, node);
        this.guardian = guardian;
    }

    @Override
    public Future<Outcome> handle(Order.Promote order, Permit permit) {
        return promotion
                .prepare(order)
                .compose(obstacle -> obstacle.isEmpty()
                        ? promote(order, permit)
                        : Future.succeededFuture(Outcome.failed(obstacle.get())));
    }

    OpenTakeovers takeovers() {
        return takeovers;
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
        Optional<String> obstacle = promotion.obstacle(order);
        if (obstacle.isPresent()) {
            return Future.succeededFuture(Outcome.failed(obstacle.get()));
        }
        guardian.promoting(order, permit.guard());
        return promotion.execute(order, takeovers, () -> maySendAgain(order, permit));
    }

    private boolean maySendAgain(Order.Promote order, Permit permit) {
        return order.isFor(runId())
                && permit.refusal().isEmpty()
                && guardian.objection(order).isEmpty();
    }

    /** Of the process at the other end of the connection; empty while it has not said so. */
    private String runId() {
        return node.state()
                .view()
                .filter(view -> node.isViewFresh())
                .map(NodeView::runId)
                .orElse("");
    }

    private static Future<Outcome> promised(String objection) {
        return Future.succeededFuture(new Outcome(Result.REFUSED_PROMISED, objection, -1, true));
    }
}
