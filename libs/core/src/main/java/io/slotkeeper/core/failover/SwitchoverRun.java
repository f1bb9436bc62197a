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
 * A switchover after its election was committed.
 *
 * <pre>
 * PREPARING  the driver prepares the candidate      done, or in vain for 3 s → PAUSING; no answer → abort
 * PAUSING    order PauseWrites to the old primary   done → PROMOTING from its offset; else, or if the candidate holds
 *                                                   another history, whose offsets mean nothing, or the primary has
 *                                                   restarted → undo
 * PROMOTING  order Promote to the candidate         done → RESUMING; not done → undo; unknown → CHECKING; while its agent is
 *                                                   bound by a promise to a primary before → again, as long as there is time
 * RESUMING   the driver demotes the old primary     ended → activate; the candidate's process is gone and the old primary has
 *                                                   not heard of it → return
 * CHECKING   order Report to the candidate, with the next epoch so that no delayed Promote can follow it
 *            primary → RESUMING; replica → undo; no answer → again, or when the old primary itself shows the outcome
 *            nothing heard of it for longer than its lease, or its process is gone → return; if the old primary is
 *            not there either, or has lost its data, see {@link SilentCandidate}
 * return     isolate the old primary from the candidate; abort; order ResumeWrites
 * undo       order ResumeWrites at once; abort
 * </pre>
 *
 * No acknowledged write is lost, but those of a candidate that died or was cut off as soon as it was primary: the old primary
 * accepts none between the offset that the candidate waits for and its own demotion. After {@code timeoutMillis} its agent fences it unless it was resumed; the candidate's agent starts no promotion
 * later than {@link #MARGIN_MILLIS} before that, on its own clock.
 */
final class SwitchoverRun extends PromotionRun {
    /** Safety distance between the last moment for a promotion and the end of the pause. */
    static final long MARGIN_MILLIS = 50;

    private static final long PREPARE_AGAIN_MILLIS = 50;
    /** After this time the switchover proceeds without its preparation. */
    private static final long PREPARE_MILLIS = 3_000;

    private static final long CHECK_AGAIN_MILLIS = 100;
    private static final long PROMISED_AGAIN_MILLIS = 20;
    private static final long RESUME_TIMEOUT_MILLIS = 1500;

    private final Leases leases;
    private final long timeoutMillis;
    /** The old primary's process when this began: one that comes after it may have started with older data. */
    private final String formerRun;

    private boolean preparing;
    private boolean checking;
    private boolean ordering;
    /** The old primary was told to go on before the abort. */
    private boolean resumed;

    private long preparingSinceNanos;
    private long pauseSentNanos;
    private long lastAttemptNanos;
    /** The order that the candidate's agent refused for a promise; to be repeated. */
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

    /** A preparation that has failed may succeed later if a third node is up. */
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
            undo(AbortCode.HISTORY_CHANGED, "wait until it has synced, then try again");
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

    /** A primary that has restarted meanwhile counts from another beginning; its replica may not have noticed. */
    private static Optional<String> historyOf(CommandOutcome paused) {
        return paused.report().flatMap(AgentReport::view).map(NodeView::replicationId);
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

    /** One whose process is gone may have been primary for a moment, and have accepted writes. */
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

    /** Nobody follows the candidate, and its disk may hold next to nothing; the old primary has everything, and still its slots. */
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
     * The last moment for a promotion is over for so long that gossip would have demoted the old primary were the two connected,
     * and that a candidate that was promoted and cut off in the same moment is fenced: it never had a lease but that of its
     * promotion.
     */
    private boolean stillServes(NodeSight old) {
        long settledMillis = context.leaseOf(shard.id()).harmlessAfterNanos() / 1_000_000 + 1;
        return context.now().millisSince(pauseSentNanos) > timeoutMillis + settledMillis
                && old.isUpAs(NodeRole.PRIMARY)
                && old.view().filter(v -> driver.ownsShard(shard, v)).isPresent()
                && !(hasLostItsData(old)
                        && context.now().millisSince(pauseSentNanos) < SilentCandidate.WAIT_FOR_DATA_MILLIS);
    }

    /** It has restarted meanwhile, without what the candidate holds. */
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
