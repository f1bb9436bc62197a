package io.slotkeeper.core.failover;

import io.slotkeeper.core.analysis.AnalysisCode;
import io.slotkeeper.core.analysis.Finding;
import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardAnalyzer;
import io.slotkeeper.core.context.CommandOutcome;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.record.Election;
import java.util.Optional;

/**
 * A failover after its election was committed.
 *
 * <pre>
 * FENCING    the old primary answers:   order Fence; done, or the node is gone → PROMOTING; not done → give up
 *            it hangs, or somebody wants another although it is only busy: order KillNode; the same
 *            its lease is waited out:   over, and its agent is lost still → PROMOTING
 *            its agent is lost, or it has hung for long, and it was never seen gone → give up
 * PROMOTING  another node claims slots: order Fence first; it may be a primary of before that has come back
 *            order Promote;             done → activate; not done → abort; unknown, or promised to the old one → again
 * any time   the candidate reports to be primary → activate; it is gone, has restarted or is blocked ({@link CandidateWatch}) → give up
 *            its agent is lost: no Promote was ordered → abort; else see {@link SilentCandidate}
 * give up    a Promote may be on its way: order Report to the candidate, with the next epoch so that no delayed Promote
 *            can follow it; then abort, unless it is primary
 * </pre>
 *
 * An order whose outcome is unknown is repeated as long as the old primary is harmless: to give the candidate up and elect
 * another while it may be primary already would make two of them. When it is harmless no more, the candidate decides: it is
 * asked, and a promotion of this election can follow no more.
 */
final class FailoverRun extends PromotionRun {
    private static final long ATTEMPT_MILLIS = 2000;
    private static final long RETRY_AFTER_MILLIS = 100;
    private static final long FENCE_WITHIN_MILLIS = 3000;
    /**
     * What an agent has said of a dead or fenced process counts for so long: another one may run since, which refuses writes for its
     * first two seconds only, and is fenced only by an agent that lives.
     */
    private static final long WORD_COUNTS_MILLIS = 1500;

    private final Leases leases;
    private final long beganNanos;
    private final CandidateWatch watch;

    private boolean ordering;
    private boolean sealing;
    private boolean waitsForConfirmation;
    /** The process of the old primary that was fenced or killed by order; empty while there is none. */
    private String fencedRun = "";
    /** The process of the old primary that accepts no writes for certain; empty while there is none. */
    private String harmlessRun = "";

    /** A Promote may be on its way, of this leader or of the one before. */
    private boolean mayBeOrdered;
    /** A Promote may have been carried out without our knowing. */
    private boolean mayBePromoted;

    private long lastAttemptNanos;
    /** After this no order to promote is carried out, of this leader or of the one before. */
    private long lastOrderNanos;

    private Optional<Moment> promoteSent = Optional.empty();

    FailoverRun(LoopContext context, ShardDrivers drivers, Leases leases, Election election, PromotionTimes times) {
        super(context, drivers, election, times);
        this.leases = leases;
        beganNanos = context.now().nanos();
        lastOrderNanos = beganNanos;
        watch = new CandidateWatch(context, election, shard, times.candidateRun());
        harmlessRun = times.goneRun();
        noteIfGone(context.sight(former));
    }

    @Override
    void start() {
        figure("commitMicros", context.now().microsSince(times.decidedNanos()));
        if (times.detectMicros() >= 0) {
            figure("detectMicros", times.detectMicros());
        }
        if (candidateIsPrimary()) {
            finish();
        } else {
            advance();
        }
    }

    @Override
    void resume() {
        mayBeOrdered = true;
        mayBePromoted = true;
        long ledMillis = Math.max(ATTEMPT_MILLIS, context.options().leases().leaseMillis());
        lastOrderNanos = context.now().nanosAfter(ledMillis + ATTEMPT_MILLIS);
        advance();
    }

    @Override
    void attendTo() {
        if (isEnding() || (mayBeOrdered && endsBySilence(lastOrderNanos)) || sealing) {
            return;
        }
        if (candidateIsPrimary() || candidateDiedAsPrimary()) {
            finish();
        } else if (context.sight(candidate).isGone()) {
            giveUp(AbortCode.CANDIDATE_GONE, "nothing listens at " + candidate.address());
        } else if (!mayBeOrdered && context.sight(candidate).agentLost()) {
            abort(AbortCode.CANDIDATE_GONE, "the agent of " + candidate.address() + " is silent");
        } else if (watch.hasRestarted()) {
            giveUp(AbortCode.CANDIDATE_GONE, candidate.address() + " has restarted, and may hold older data");
        } else if (watch.isBlocked()) {
            giveUp(AbortCode.PROMOTION_FAILED, candidate.address() + " does not answer, and another replica does");
        } else if (!ordering && context.now().millisSince(lastAttemptNanos) >= RETRY_AFTER_MILLIS) {
            advance();
        }
    }

    @Override
    void leadershipConfirmed() {
        if (waitsForConfirmation && !isEnding() && !sealing && !ordering) {
            advance();
        }
    }

    private void advance() {
        ordering = true;
        lastAttemptNanos = context.now().nanos();
        NodeSight old = context.sight(former);
        noteIfGone(old);
        if (RequestChecks.canBeFenced(old) && !isFenced(old)) {
            order(former, driver.fence(), Long.MAX_VALUE, ATTEMPT_MILLIS, this::fencingEnded);
        } else if (mustBeKilled(old) && !isFenced(old)) {
            order(former, new Order.KillNode(old.runId()), Long.MAX_VALUE, ATTEMPT_MILLIS, this::fencingEnded);
        } else if (isHarmless(old)) {
            pretender().ifPresentOrElse(this::fence, this::promote);
        } else if (old.agentLost() && !(isByLease() && isUnreachable())) {
            giveUpInTime(isByLease() ? FENCE_WITHIN_MILLIS : -1, "its agent is silent");
        } else {
            giveUpInTime(old.agentLost() ? Long.MAX_VALUE : FENCE_WITHIN_MILLIS, "it does not answer");
        }
    }

    /** Who asks for a failover does not want to wait until a busy primary has come to its end, or its agent to a connection. */
    private boolean mustBeKilled(NodeSight old) {
        return old.isIn(ProcessState.HUNG) || (isRequested() && RequestChecks.isToBeKilled(old));
    }

    /** Another node of the shard that accepts writes for its keys. */
    private Optional<NodeSight> pretender() {
        return context.view(shard).replicas().stream()
                .filter(node -> !node.id().equals(candidate.id()) && node.isUpAs(NodeRole.PRIMARY))
                .filter(node ->
                        node.view().filter(v -> driver.acceptsWrites(shard, v)).isPresent())
                .findFirst();
    }

    private void fence(NodeSight pretender) {
        order(pretender.node(), driver.fence(), Long.MAX_VALUE, ATTEMPT_MILLIS, outcome -> {
            ordering = false;
            if (!isEnding() && outcome.done()) {
                advance();
            } else if (!isEnding()) {
                giveUpInTime(FENCE_WITHIN_MILLIS, pretender.name() + " claims its slots: " + outcome.text());
            }
        });
    }

    private void giveUpInTime(long millis, String why) {
        ordering = false;
        if (context.now().millisSince(beganNanos) > millis) {
            giveUp(AbortCode.FENCE_FAILED, why);
        }
    }

    /**
     * It accepts no writes: looked at again before every order to promote, whatever was ordered before. One that was seen gone
     * refuses them long enough after its start, if it is back at all.
     */
    private boolean isHarmless(NodeSight old) {
        if (!old.agentAlive()
                && context.lagMillis() > context.options().failover().maxLeaderLagMillis()) {
            // What has happened meanwhile is still to be heard.
            return false;
        }
        boolean seenGone = old.isGone() || (!harmlessRun.isEmpty() && harmlessRun.equals(old.runId()));
        return (seenGone && context.now().nanos() - wordCountsUntilNanos() < 0) || isLeaseOver(old);
    }

    private boolean isLeaseOver(NodeSight old) {
        return isByLease() && old.agentLost() && leases.isOver(former) && isUnreachable();
    }

    private long wordCountsUntilNanos() {
        long heardNanos =
                context.sessionOf(former).map(AgentSession::heardNanos).orElse(beganNanos);
        return heardNanos + WORD_COUNTS_MILLIS * 1_000_000;
    }

    /** The evidence still holds. A node whose agent alone is silent is nobody's to replace. */
    private boolean isUnreachable() {
        return ShardAnalyzer.analyze(context.view(shard)).stream()
                .map(Finding::code)
                .anyMatch(code -> code == AnalysisCode.PRIMARY_UNREACHABLE
                        || (code == AnalysisCode.PRIMARY_PARTITIONED
                                && (isRequested()
                                        || context.options().failover().promotePartitioned())));
    }

    /** A fence ends with the process: one that has come after it is fenced anew. */
    private boolean isFenced(NodeSight old) {
        return !fencedRun.isEmpty() && fencedRun.equals(old.runId());
    }

    /** Only of a process that was seen gone, never of one that may have come after it. */
    private void noteIfGone(NodeSight old) {
        if (old.isGone()) {
            harmlessRun = old.runId();
        }
    }

    private boolean isByLease() {
        return isRequested() || isCause(AnalysisCode.PRIMARY_UNREACHABLE) || isCause(AnalysisCode.PRIMARY_PARTITIONED);
    }

    private boolean isRequested() {
        return election.cause().equals(Promotions.FAILOVER_REQUESTED);
    }

    private boolean isCause(AnalysisCode code) {
        return election.cause().equals(code.name());
    }

    private void fencingEnded(CommandOutcome outcome) {
        ordering = false;
        if (isEnding()) {
            return;
        }
        if (outcome.done()) {
            fencedRun = outcome.report()
                    .flatMap(AgentReport::view)
                    .map(NodeView::runId)
                    .orElse("");
            harmlessRun = fencedRun;
            advance();
        } else if (outcome.kind() == CommandOutcome.Kind.STALE) {
            // It will never be accepted: the agent has heard of a later decision.
            giveUp(AbortCode.FENCE_FAILED, outcome.text());
        } else if (outcome.kind() == CommandOutcome.Kind.NOT_DONE
                && !context.sight(former).isGone()) {
            giveUpInTime(mayBeOrdered ? FENCE_WITHIN_MILLIS : -1, outcome.text());
        }
    }

    private void giveUp(AbortCode code, String why) {
        ordering = false;
        if (!mayBeOrdered) {
            abort(code, why);
            return;
        }
        sealing = true;
        long nextEpoch = election.epoch() + 1;
        context.send(
                candidate,
                shard.id(),
                nextEpoch,
                new Order.Report(),
                Long.MAX_VALUE,
                ATTEMPT_MILLIS,
                outcome -> sealEnded(outcome, code, why));
    }

    private void sealEnded(CommandOutcome outcome, AbortCode code, String why) {
        sealing = false;
        if (isEnding()) {
            return;
        }
        if (candidateIsPrimary() || candidateDiedAsPrimary()) {
            finish();
        } else if (outcome.report().isPresent() && outcome.kind() != CommandOutcome.Kind.UNKNOWN) {
            abort(code, why);
        }
    }

    private void promote() {
        waitsForConfirmation = !leases.mayOrder(candidate) || !hasJustLed();
        if (waitsForConfirmation || !watch.isHeard()) {
            ordering = false;
            return;
        }
        if (watch.hasLessThanWhenElected()) {
            giveUp(AbortCode.CANDIDATE_GONE, candidate.address() + " may hold less than when it was chosen");
            return;
        }
        String candidateRun = watch.pinProcess();
        promoteSent = Optional.of(context.now());
        mayBeOrdered = true;
        long soon = context.now().nanosAfter(ATTEMPT_MILLIS);
        long notAfter = isLeaseOver(context.sight(former)) ? soon : Math.min(soon, wordCountsUntilNanos());
        lastOrderNanos = lastOrderNanos - soon > 0 ? lastOrderNanos : soon;
        order(candidate, promotion(0, candidateRun, harmlessRun), notAfter, ATTEMPT_MILLIS, outcome -> {
            ordering = false;
            promotionEnded(outcome);
        });
    }

    /** A leader that was deposed orders no promotion for long: its successor may give a silent candidate up. */
    private boolean hasJustLed() {
        boolean ownDecision = !times.candidateRun().isEmpty();
        return leases.isLeadershipFresh()
                || (ownDecision && context.now().millisSince(times.decidedNanos()) <= ATTEMPT_MILLIS);
    }

    private void finish() {
        promoteSent.ifPresent(sent -> figure("promoteMicros", context.now().microsSince(sent.nanos())));
        activate();
        EmptySuccessor.tellOf(context, shard.id(), candidate, former);
    }

    private void promotionEnded(CommandOutcome outcome) {
        if (isEnding()) {
            return;
        }
        if (outcome.done()) {
            finish();
            return;
        }
        switch (outcome.kind()) {
            case NOT_DONE -> promotionFailed(outcome.text());
            // It will never be accepted: somebody has meant to give it up before.
            case STALE -> giveUp(AbortCode.PROMOTION_FAILED, outcome.text());
            case DONE, UNKNOWN -> mayBePromoted = true;
            // Asked again in a moment: it endorses the old primary no more from now on.
            case LATER -> {}
        }
    }

    /** One that is gone is given up by {@link #attendTo}. */
    private void promotionFailed(String why) {
        NodeSight sight = context.sight(candidate);
        if (watch.hasRestarted() || isFormerBackWithLess()) {
            attendTo();
        } else if (mayBePromoted && sight.isUp()) {
            giveUp(AbortCode.PROMOTION_FAILED, why);
        } else if (!mayBePromoted && !sight.isGone()) {
            abort(AbortCode.PROMOTION_FAILED, why);
        }
    }

    /** It is fenced before the candidate gets its last try: were the election given up, it would take writes that the next one loses. */
    private boolean isFormerBackWithLess() {
        return !isFenced(context.sight(former))
                && ShardAnalyzer.analyze(context.view(shard)).stream()
                        .anyMatch(finding -> finding.code() == AnalysisCode.PRIMARY_RESTARTED_EMPTY);
    }
}
