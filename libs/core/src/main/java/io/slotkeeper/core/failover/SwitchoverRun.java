package io.slotkeeper.core.failover;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.context.CommandOutcome;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.driver.ShardDriver;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.record.Election;
import java.util.Optional;

/**
 * Carries out a switchover after its election is committed: pauses writes on the old primary, promotes the candidate
 * when it has caught up, and resumes the clients.
 *
 * <pre>
 * phase and command             outcome                                            next
 * PREPARING                     success, or no success within 3 s                  PAUSING
 *   the driver's preparation    no reply                                           abort
 * PAUSING                       success; the reply has the offset to wait for      PROMOTING
 *   PauseWrites to the          failure, the old primary has restarted, or the     roll back
 *   old primary                 candidate has a different replication ID
 * PROMOTING                     success                                            RESUMING
 *   Promote to the candidate    failure                                            roll back
 *                               unknown                                            CHECKING
 *                               refused because of a peer lease for an earlier     retry until the deadline
 *                               primary
 * RESUMING                      the candidate is down, and the old primary has     isolate
 *   the driver demotes the      not learned of the promotion
 *   old primary                 any other outcome                                  activate
 * CHECKING                      the candidate is a primary                         RESUMING
 *   Report to the candidate,    the candidate is a replica                         roll back
 *   with the next shard epoch   no reply                                           retry, until the old primary's
 *   so that no delayed Promote                                                     state shows the outcome
 *   can follow                  the candidate is down, or silent for longer than   isolate
 *                               its lease
 *                               the old primary is also unavailable, or has lost   {@link SilentCandidate}
 *                               its data
 *
 * isolate      isolate the old primary from the candidate, abort, then send ResumeWrites
 * roll back    send ResumeWrites at once, then abort
 * </pre>
 *
 * <p>No acknowledged write is lost, because the old primary accepts no writes between the offset that the candidate
 * waits for and its own demotion. The only exception is writes to a candidate that crashes or is cut off right after
 * its promotion.
 *
 * <p>If the pause is not ended within {@code timeoutMillis}, the old primary's agent fences the node. The candidate's
 * agent starts no promotion later than {@link #MARGIN_MILLIS} before that time, on its own clock.
 */
final class SwitchoverRun extends PromotionRun {
    /** The safety margin between the deadline of the promotion and the end of the write pause. */
    static final long MARGIN_MILLIS = 50;

    private static final long PREPARE_AGAIN_MILLIS = 50;
    /** After this time the switchover proceeds without its preparation. */
    private static final long PREPARE_MILLIS = 3_000;

    private static final long CHECK_AGAIN_MILLIS = 100;
    private static final long PROMISED_AGAIN_MILLIS = 20;
    private static final long RESUME_TIMEOUT_MILLIS = 1500;

    private final Leases leases;
    private final long timeoutMillis;
    /** The old primary's run ID at the start of the switchover. A later process may have started with older data. */
    private final String formerRun;

    private boolean preparing;
    private boolean checking;
    private boolean ordering;
    /** Whether ResumeWrites was sent to the old primary before the abort. */
    private boolean resumed;

    private long preparingSinceNanos;
    private long pauseSentNanos;
    private long lastAttemptNanos;
    /** The Promote to retry, which the candidate's agent has refused because of a peer lease. */
    private Optional<Order> promised = Optional.empty();

    SwitchoverRun(
            LoopContext context,
            ShardDrivers drivers,
            Leases leases,
            Election election,
            PromotionTimes times,
            long timeoutMillis) {
        super(context, drivers, election, times);
        this.leases = leases;
        this.timeoutMillis = timeoutMillis;
        this.formerRun = context.sight(former).runId();
    }

    @Override
    void start() {
        figure("commitMicros", context.now().microsSince(times.decidedNanos()));
        prepare(context.now().nanos());
    }

    private void prepare(long beganNanos) {
        Optional<ShardDriver.Preparation> preparation = driver.prepareSwitchover();
        preparingSinceNanos = beganNanos;
        lastAttemptNanos = context.now().nanos();
        if (preparation.isEmpty() || context.now().millisSince(beganNanos) >= PREPARE_MILLIS) {
            preparing = false;
            pause();
            return;
        }
        ordering = true;
        order(candidate, preparation.get().order(), Long.MAX_VALUE, timeoutMillis, outcome -> {
            ordering = false;
            preparing = !outcome.done() && mayBeHelped();
            if (outcome.done()) {
                preparation.get().onDone().run();
            }
            if (outcome.kind() == CommandOutcome.Kind.UNKNOWN) {
                abort(AbortCode.SWITCHOVER_TIMED_OUT, outcome.text());
            } else if (!preparing) {
                pause();
            }
        });
    }

    /** Returns whether a third node is up. With its help, a failed preparation may succeed later. */
    private boolean mayBeHelped() {
        return context.state().map().shards().stream()
                .flatMap(Shard::nodes)
                .filter(node -> !node.equals(former) && !node.equals(candidate))
                .anyMatch(node -> context.sight(node).isUp());
    }

    private void pause() {
        pauseSentNanos = context.now().nanos();
        order(former, new Order.PauseWrites(timeoutMillis), Long.MAX_VALUE, timeoutMillis, this::paused);
    }

    @Override
    void resume() {
        pauseSentNanos = context.now().nanos();
        check();
    }

    @Override
    void attendTo() {
        if (isEnding() || ordering) {
            return;
        }
        if (preparing && context.now().millisSince(lastAttemptNanos) >= PREPARE_AGAIN_MILLIS) {
            prepare(preparingSinceNanos);
        } else if (checking && context.now().millisSince(lastAttemptNanos) >= CHECK_AGAIN_MILLIS) {
            check();
        } else if (promised.isPresent() && context.now().millisSince(lastAttemptNanos) >= PROMISED_AGAIN_MILLIS) {
            promote(promised.get());
        }
    }

    private void paused(CommandOutcome outcome) {
        if (!outcome.done()) {
            undo(AbortCode.PAUSE_FAILED, outcome.text());
            return;
        }
        Optional<String> history = historyOf(outcome);
        if (history.isEmpty() || !history.equals(context.sight(candidate).view().map(NodeView::replicationId))) {
            undo(AbortCode.HISTORY_CHANGED, "wait until the replica has synced, then try again");
            return;
        }
        if (!context.sight(former).runId().equals(formerRun)) {
            undo(AbortCode.HISTORY_CHANGED, "the primary has restarted; try again");
            return;
        }
        if (!leases.mayOrder(candidate)) {
            undo(AbortCode.SWITCHOVER_TIMED_OUT, "the replica's agent has just started; try again");
            return;
        }
        String meant =
                outcome.offset() > 0 ? history.get() : context.sight(candidate).runId();
        promote(promotion(outcome.offset(), meant, context.sight(former).runId()));
    }

    private void promote(Order promotion) {
        promised = Optional.empty();
        lastAttemptNanos = context.now().nanos();
        order(candidate, promotion, lastMomentNanos(), timeoutMillis, outcome -> {
            if (outcome.kind() == CommandOutcome.Kind.LATER
                    && context.now().nanosAfter(PROMISED_AGAIN_MILLIS) - lastMomentNanos() < 0) {
                promised = Optional.of(promotion);
            } else {
                promotionEnded(outcome, context.now().nanos());
            }
        });
    }

    private long lastMomentNanos() {
        return pauseSentNanos + (timeoutMillis - MARGIN_MILLIS) * 1_000_000;
    }

    /**
     * Returns the paused primary's replication ID. A primary that has restarted has a new ID and unrelated offsets,
     * which its replica may not have noticed yet.
     */
    private static Optional<String> historyOf(CommandOutcome pauseOutcome) {
        return pauseOutcome.report().flatMap(AgentReport::view).map(NodeView::replicationId);
    }

    private void promotionEnded(CommandOutcome outcome, long nanos) {
        switch (outcome.kind()) {
            case DONE -> {
                figure("promoteMicros", (nanos - pauseSentNanos) / 1000);
                resumeWrites();
            }
            case NOT_DONE, LATER -> notPromoted(outcome.text());
            case STALE, UNKNOWN -> check();
        }
    }

    /**
     * Handles a promotion that did not succeed. A candidate that is down may have been a primary for a moment, and may
     * have accepted writes.
     */
    private void notPromoted(String why) {
        if (context.sight(candidate).isGone()) {
            returnToFormer();
        } else {
            undo(AbortCode.SWITCHOVER_TIMED_OUT, why);
        }
    }

    private void resumeWrites() {
        ordering = true;
        order(former, driver.demote(candidate), Long.MAX_VALUE, RESUME_TIMEOUT_MILLIS, outcome -> {
            figure("blockedMicros", context.now().microsSince(pauseSentNanos));
            checking = true;
            ordering = false;
            if (!outcome.done() && diedUnheard()) {
                returnToFormer();
            } else {
                activate();
            }
        });
    }

    /**
     * Returns whether the candidate went down before the old primary learned of the promotion. No node follows the
     * candidate then, and its disk may hold almost nothing. The old primary still has all data and its slots.
     */
    private boolean diedUnheard() {
        NodeSight old = context.sight(former);
        return context.sight(candidate).isGone()
                && old.isUpAs(NodeRole.PRIMARY)
                && old.view().filter(v -> driver.ownsShard(shard, v)).isPresent()
                && !hasLostItsData(old);
    }

    private void check() {
        checking = true;
        ordering = true;
        lastAttemptNanos = context.now().nanos();
        long nextEpoch = election.epoch() + 1;
        context.send(
                candidate, shard.id(), nextEpoch, new Order.Report(), Long.MAX_VALUE, timeoutMillis, this::checked);
    }

    private void checked(CommandOutcome outcome) {
        ordering = false;
        if (isEnding()) {
            return;
        }
        NodeSight successor = context.sight(candidate);
        if (candidateIsPrimary() || candidateDiedAsPrimary()) {
            resumeWrites();
        } else if (outcome.done() && (successor.isUpAs(NodeRole.REPLICA) || successor.isGone())) {
            notPromoted("the replica was not promoted");
        } else if (isDemoted(context.sight(former))) {
            resumeWrites();
        } else if (stillServes(context.sight(former))) {
            returnToFormer();
        } else if (!context.sight(former).isUpAs(NodeRole.PRIMARY) || hasLostItsData(context.sight(former))) {
            endsBySilence(lastMomentNanos());
        }
    }

    private void returnToFormer() {
        ordering = false;
        checking = true;
        abortOnceIsolated(AbortCode.CANDIDATE_CUT_OFF, "");
    }

    @Override
    void aborted() {
        if (!resumed) {
            order(former, new Order.ResumeWrites(false), Long.MAX_VALUE, RESUME_TIMEOUT_MILLIS, outcome -> {});
        }
    }

    private boolean isDemoted(NodeSight old) {
        return old.isUpAs(NodeRole.REPLICA)
                && old.view()
                        .filter(v -> v.primary().equals(Optional.of(candidate.id())))
                        .isPresent();
    }

    /**
     * Returns whether the old primary still owns the shard long after the promotion's deadline. By then, gossip would
     * have demoted the old primary if the two nodes were connected. A candidate that was promoted and cut off at once
     * is fenced by then, because its only lease was the one from its promotion.
     */
    private boolean stillServes(NodeSight old) {
        long settledMillis = context.leaseOf(shard.id()).harmlessAfterNanos() / 1_000_000 + 1;
        return context.now().millisSince(pauseSentNanos) > timeoutMillis + settledMillis
                && old.isUpAs(NodeRole.PRIMARY)
                && old.view().filter(v -> driver.ownsShard(shard, v)).isPresent()
                && !(hasLostItsData(old)
                        && context.now().millisSince(pauseSentNanos) < SilentCandidate.WAIT_FOR_DATA_MILLIS);
    }

    /** Returns whether the old primary has restarted empty, while the candidate still has keys. */
    private boolean hasLostItsData(NodeSight old) {
        return old.view().filter(v -> v.syncHeld() && v.keys() == 0).isPresent()
                && context.sight(candidate).view().filter(v -> v.keys() > 0).isPresent();
    }

    private void undo(AbortCode code, String why) {
        ordering = true;
        resumed = true;
        order(former, new Order.ResumeWrites(false), Long.MAX_VALUE, RESUME_TIMEOUT_MILLIS, outcome -> {
            checking = true;
            ordering = false;
            abort(code, why);
        });
    }
}
