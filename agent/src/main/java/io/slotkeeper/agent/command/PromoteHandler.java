package io.slotkeeper.agent.command;

import io.slotkeeper.agent.driver.Promotion;
import io.slotkeeper.agent.driver.ReplicationPoller;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.core.agent.CatchUp;
import io.slotkeeper.core.agent.CommandChecks;
import io.slotkeeper.core.agent.PromotionGuard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandGuard.Refusal;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Makes the node the primary of its shard. Waits until the node has read the replication stream, checks the deadline
 * and the peer leases that the agent has granted, and delegates the role change to the driver's {@link Promotion}.
 */
final class PromoteHandler {
    private static final long MAX_WAIT_NANOS = 5_000_000_000L;
    private static final long REPORT_WAIT_MILLIS = 1000;
    private static final Outcome OUTDATED = Outcome.DONE_FRESH.withStats(Map.of(AgentCommand.Report.OUTDATED, 1L));

    private final WatchedNode node;
    private final Supplier<Promotion> promotion;
    private final ReplicationPoller poller;
    private final PromotionGuard promotionGuard;

    private final Vertx vertx;
    private int unansweredTakeovers;

    /** Whether a takeover may have promoted the node without the agent's view showing it yet. */
    private boolean unverified;

    PromoteHandler(Vertx vertx, WatchedNode node, Supplier<Promotion> promotion, PromotionGuard promotionGuard) {
        this.vertx = vertx;
        this.node = node;
        this.promotion = promotion;
        this.poller = new ReplicationPoller(vertx, node);
        this.promotionGuard = promotionGuard;
    }

    Future<Outcome> handle(AgentCommand.Promote command, Validity validity) {
        return promotion
                .get()
                .prepare(command)
                .compose(obstacle -> obstacle.isEmpty()
                        ? promote(command, validity)
                        : Future.succeededFuture(Outcome.failed(obstacle.get())));
    }

    private Future<Outcome> promote(AgentCommand.Promote command, Validity validity) {
        Optional<String> leaseConflict = promotionGuard.checkPromotion(command);
        if (leaseConflict.isPresent()) {
            return refusedForPeerLease(leaseConflict.get());
        }
        return command.minOffset() > 0 ? promoteAtOffset(command, validity) : promoteAfterCatchUp(command, validity);
    }

    /** Promotes the node in a failover, where the end of the replication stream is unknown. */
    private Future<Outcome> promoteAfterCatchUp(AgentCommand.Promote command, Validity validity) {
        CatchUp catchUp = new CatchUp(validity.remainingNanos(MAX_WAIT_NANOS), System.nanoTime());
        return poller.until(info -> info.hasRole()
                        ? catchUp.checkCaughtUp(info.linkUp(), info.readOffset(), System.nanoTime())
                        : catchUp.checkTimedOutAfterRefusal(System.nanoTime()))
                .compose(last -> {
                    if (!last.hasRole()) {
                        return node.refresh().map(read -> outcomeAfterRejectedInfo());
                    }
                    // The outcome is unknown, so that the leader judges the new data and tries again.
                    return followsNoPrimary(last) || command.acceptsReplicationId(last.text("master_replid"))
                            ? takeOverIfStillValid(command, validity)
                            : Future.succeededFuture(Outcome.unknown("the node has synced since it was chosen"));
                });
    }

    /**
     * Returns the outcome after the node rejected {@code INFO}. If the script has ended since, a failure would make the
     * leader skip a node that can now be promoted.
     */
    private Outcome outcomeAfterRejectedInfo() {
        Outcome outcome = node.isViewFresh()
                ? Outcome.unknown("the node was busy until just now")
                : Outcome.failed("the node rejects INFO replication, so its replication offset is unknown");
        return outcome.markFresh();
    }

    /**
     * Promotes the node if the command is still valid. A node that has rejected a probe meanwhile must first confirm
     * its run ID.
     */
    private Future<Outcome> takeOverIfStillValid(AgentCommand.Promote command, Validity validity) {
        return (node.isViewFresh() ? Future.<Void>succeededFuture() : node.refresh())
                .compose(read -> validity.refusal()
                        .map(PromoteHandler::outcomeOfRefusal)
                        .map(Future::succeededFuture)
                        .orElseGet(() -> takeOver(command, validity)));
    }

    /**
     * Reports a missed deadline as an unknown outcome, which the leader retries. A refusal would make the leader skip a
     * node that was only busy.
     */
    private static Outcome outcomeOfRefusal(Refusal refusal) {
        return refusal.result() == Result.REFUSED_LATE
                ? Outcome.unknown("the node did not answer in time")
                : Outcome.refused(refusal);
    }

    /** Promotes the node in a switchover, once it has reached the required offset. */
    private Future<Outcome> promoteAtOffset(AgentCommand.Promote command, Validity validity) {
        return poller.until(
                        info -> followsNoPrimary(info) || hasReceived(info, command),
                        validity.remainingNanos(MAX_WAIT_NANOS))
                .compose(info -> {
                    if (!followsNoPrimary(info) && !hasReceived(info, command)) {
                        return Future.succeededFuture(Outcome.failed("the node reached replication offset "
                                + info.offset() + " with the link to its primary " + (info.linkUp() ? "up" : "down")
                                + ", but needed offset " + command.minOffset() + " of replication ID "
                                + command.expectedData() + " before the deadline"));
                    }
                    Optional<Refusal> refusal = validity.refusal();
                    return refusal.isPresent()
                            ? Future.succeededFuture(Outcome.refused(refusal.get()))
                            : takeOver(command, validity);
                });
    }

    /** Checks the granted peer leases and sends the takeover in the same event loop iteration. */
    private Future<Outcome> takeOver(AgentCommand.Promote command, Validity validity) {
        Optional<String> leaseConflict = promotionGuard.checkPromotion(command);
        if (leaseConflict.isPresent()) {
            return refusedForPeerLease(leaseConflict.get());
        }
        Optional<String> obstacle = CommandChecks.checkProcess(command, node.freshView())
                .or(() -> promotion.get().obstacle(command));
        if (obstacle.isPresent()) {
            return Future.succeededFuture(Outcome.failed(obstacle.get()));
        }
        promotionGuard.onPromoting(command, validity.guard());
        return promotion.get().execute(command, this::track, () -> maySendAgain(command, validity));
    }

    private boolean maySendAgain(AgentCommand.Promote command, Validity validity) {
        return CommandChecks.checkProcess(command, node.freshView()).isEmpty()
                && validity.refusal().isEmpty()
                && promotionGuard.checkPromotion(command).isEmpty();
    }

    private static Future<Outcome> refusedForPeerLease(String leaseConflict) {
        return Future.succeededFuture(new Outcome(Result.REFUSED_PROMISED, leaseConflict, -1, true));
    }

    private static boolean followsNoPrimary(InfoReply info) {
        return info.isPrimary() || info.isParked();
    }

    private static boolean hasReceived(InfoReply info, AgentCommand.Promote command) {
        return CommandChecks.hasReceived(command, info.text("master_replid"), info.linkUp(), info.offset());
    }

    /**
     * Probes the node and replies with its state. If the node is blocked, the reply marks the state as outdated. The leader
     * treats such a reply as proof that the node has not been promoted, so it is never sent while a takeover may be pending
     * at the node.
     */
    Future<Outcome> report() {
        Promise<Outcome> outcome = Promise.promise();
        long timer = vertx.setTimer(REPORT_WAIT_MILLIS, blocked -> {
            // Without a view, the agent cannot rule out a takeover sent by an earlier agent process.
            if (node.view().isPresent() && !mayBePromoted()) {
                outcome.tryComplete(OUTDATED);
            }
        });
        node.refresh()
                .onComplete(done -> vertx.cancelTimer(timer))
                .onSuccess(read -> outcome.tryComplete(outcomeOfReport()))
                .onFailure(outcome::tryFail);
        return outcome.future();
    }

    private Outcome outcomeOfReport() {
        if (node.isViewFresh()) {
            unverified = false;
            return Outcome.DONE_FRESH;
        }
        return mayBePromoted()
                ? Outcome.unknown("the node is busy and may already have been promoted")
                        .markFresh()
                : OUTDATED;
    }

    /** Tracks a takeover that was sent together with a probe. */
    private Future<List<NodeReply>> track(Future<List<NodeReply>> takeover) {
        unansweredTakeovers++;
        return takeover.andThen(result -> {
            unansweredTakeovers--;
            unverified = result.failed() || !node.isViewFresh();
        });
    }

    private boolean mayBePromoted() {
        return unansweredTakeovers > 0 || unverified;
    }
}
