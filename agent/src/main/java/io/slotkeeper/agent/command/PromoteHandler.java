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
 * Makes the node the primary of its shard. Waits until the node has read the replication stream, checks the deadline
 * and the peer leases that the agent has granted, and delegates the role change to the driver's {@link Promotion}.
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

    /** Promotes the node in a failover, where the end of the replication stream is unknown. */
    private Future<Outcome> afterCatchUp(Order.Promote order, Permit permit) {
        CatchUp catchUp = new CatchUp(permit.remainingNanos(LONGEST_WAIT_NANOS), System.nanoTime());
        return polling.until(info -> info.tellsRole()
                        ? catchUp.isOverAfter(info.linkUp(), info.readOffset(), System.nanoTime())
                        : catchUp.isInVainAfterRefusal(System.nanoTime()))
                .compose(last -> last.tellsRole()
                        ? takeOverInTime(order, permit)
                        : node.refresh().map(read -> afterRefusal()));
    }

    /**
     * Returns the outcome after the node rejected {@code INFO}. If the script has ended since, a failure would make the
     * leader skip a node that can now be promoted.
     */
    private Outcome afterRefusal() {
        Outcome outcome = node.isViewFresh()
                ? Outcome.unknown("the node was busy until just now")
                : Outcome.failed("the node rejects INFO replication, so its replication offset is unknown");
        return outcome.read();
    }

    /**
     * Promotes the node if the command is still valid. A node that has rejected a probe meanwhile must first confirm
     * its run ID.
     */
    private Future<Outcome> takeOverInTime(Order.Promote order, Permit permit) {
        return (node.isViewFresh() ? Future.<Void>succeededFuture() : node.refresh()).compose(read -> permit.refusal()
                .map(PromoteHandler::outdated)
                .map(Future::succeededFuture)
                .orElseGet(() -> takeOver(order, permit)));
    }

    /**
     * Reports a missed deadline as an unknown outcome, which the leader retries. A refusal would make the leader skip a
     * node that was only busy.
     */
    private static Outcome outdated(Refusal refusal) {
        return refusal.result() == Result.REFUSED_LATE
                ? Outcome.unknown("the node did not answer in time")
                : Outcome.refused(refusal);
    }

    /** Promotes the node in a switchover, once it has reached the required offset. */
    private Future<Outcome> afterOffset(Order.Promote order, Permit permit) {
        return polling.until(
                        info -> info.isPrimary() || hasReceived(info, order), permit.remainingNanos(LONGEST_WAIT_NANOS))
                .compose(info -> {
                    if (!info.isPrimary() && !hasReceived(info, order)) {
                        return Future.succeededFuture(
                                Outcome.failed("the node reached replication offset " + info.offset() + " with the link to its primary " + (info.linkUp() ? "up" : "down") + ", but needed offset " + order.minOffset() + " of replication ID " + order.history() + " before the deadline"));
                    }
                    Optional<Refusal> refusal = permit.refusal();
                    return refusal.isPresent()
                            ? Future.succeededFuture(Outcome.refused(refusal.get()))
                            : takeOver(order, permit);
                });
    }

    /**
     * Returns whether the node has reached the required offset. The link must be up, because an offset from an earlier
     * link may belong to another replication history.
     */
    private static boolean hasReceived(InfoReply info, Order.Promote order) {
        boolean same = order.history().isEmpty() || info.text("master_replid").equals(order.history());
        return same && info.linkUp() && info.offset() >= order.minOffset();
    }

    /** Checks the granted peer leases and sends the takeover in the same event loop iteration. */
    private Future<Outcome> takeOver(Order.Promote order, Permit permit) {
        Optional<String> objection = guardian.objection(order);
        if (objection.isPresent()) {
            return promised(objection.get());
        }
        if (!order.isFor(runId())) {
            return Future.succeededFuture(Outcome.failed("the node may have restarted since it was chosen for promotion"));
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

    /** Returns the run ID of the connected process; empty until the process has reported it. */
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
