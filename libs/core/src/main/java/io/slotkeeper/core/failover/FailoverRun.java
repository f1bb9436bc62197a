package io.slotkeeper.core.failover;

import io.slotkeeper.core.analysis.ObservedNode;
import io.slotkeeper.core.context.CommandOutcome;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.record.Election;
import java.util.Optional;

/**
 * Carries out a failover after its election is committed: first it makes sure that the old primary accepts no writes,
 * then it promotes the candidate.
 *
 * <pre>
 * phase      condition                                       action
 * FENCING    the old primary answers                         send Fence
 *            it hangs, or it is busy and the operator        send KillNode
 *            requested the failover
 *            the command succeeds, or the process is down    go to PROMOTING
 *            the command fails                               give up
 *            its lease has expired, its agent is still lost  go to PROMOTING
 *            it was never seen down, and its agent is lost   give up
 *            or it has hung for too long
 * PROMOTING  another node accepts writes for the slots       send Fence to that node first; it may be an
 *                                                            earlier primary that has come back
 *            the candidate may lack confirmed writes         wait or give up; see {@link CandidateProof}
 *            otherwise                                       send Promote
 *            Promote succeeds                                activate the new primary
 *            Promote fails                                   abort
 *            the outcome is unknown, or the candidate has    retry
 *            granted the old primary a peer lease
 * any        the candidate reports that it is a primary      activate the new primary
 *            it is down, has restarted or is blocked         give up; see {@link CandidateWatch}
 *            its agent is lost, and no Promote was sent      abort
 *            its agent is lost after a Promote was sent      see {@link SilentCandidate}
 * </pre>
 *
 * <p>Giving up aborts the election at once if no Promote was sent. Otherwise the leader first sends the candidate a
 * Report command with the next shard epoch, so that its agent rejects any delayed Promote. The election is then
 * aborted, unless the reply shows that the candidate is a primary.
 *
 * <p>A Promote with an unknown outcome is retried as long as the old primary is known to accept no writes. Electing
 * another replica instead could cause a split-brain, because the candidate may already be a primary. When the old
 * primary may accept writes again, the leader gives up as described above, and the candidate's reply decides the
 * outcome.
 */
final class FailoverRun extends PromotionRun {
    private static final long COMMAND_TIMEOUT_MILLIS = 2000;
    private static final long RETRY_AFTER_MILLIS = 100;
    private static final long FENCE_WITHIN_MILLIS = 3000;

    private final Leases leases;
    private final long beganNanos;
    private final CandidateWatch watch;
    private final FenceEvidence evidence;
    private final CandidateProof proof;

    private boolean commandPending;
    private boolean abortCheckPending;
    private boolean waitsForConfirmation;

    /** Whether a Promote from this leader or the previous one may be in flight. */
    private boolean promoteMayBeInFlight;
    /** Whether a Promote may have succeeded without this leader's knowledge. */
    private boolean mayBePromoted;

    private long lastAttemptNanos;
    /** The latest deadline of any Promote from this leader or the previous one. */
    private long promoteDeadlineNanos;

    private Optional<Moment> promoteSent = Optional.empty();

    FailoverRun(LoopContext context, ShardDrivers drivers, Leases leases, Election election, PromotionTimes times) {
        super(context, drivers, election, times);
        this.leases = leases;
        beganNanos = context.now().nanos();
        promoteDeadlineNanos = beganNanos;
        watch = new CandidateWatch(context, election, shard, times.candidateRunId());
        evidence = new FenceEvidence(context, leases, election, shard, times.downRunId());
        proof = new CandidateProof(context, election, shard, this::advanceIfIdle);
        evidence.recordIfDown(context.observed(oldPrimary));
    }

    @Override
    void start() {
        recordStat("commitMicros", context.now().microsSince(times.decidedNanos()));
        if (times.detectMicros() >= 0) {
            recordStat("detectMicros", times.detectMicros());
        }
        if (candidateIsPrimary()) {
            finish();
        } else {
            advance();
        }
    }

    @Override
    void resume() {
        promoteMayBeInFlight = true;
        mayBePromoted = true;
        long deposedLeaderMillis =
                Math.max(COMMAND_TIMEOUT_MILLIS, context.options().leases().leaseMillis());
        promoteDeadlineNanos = context.now().nanosAfter(deposedLeaderMillis + COMMAND_TIMEOUT_MILLIS);
        advance();
    }

    @Override
    void reconcile() {
        if (isEnding()
                || (promoteMayBeInFlight && tryEndForSilentCandidate(promoteDeadlineNanos))
                || abortCheckPending) {
            return;
        }
        if (candidateIsPrimary() || candidateDiedAsPrimary()) {
            finish();
        } else if (context.observed(candidate).isDown()) {
            giveUp(AbortCode.CANDIDATE_GONE, "nothing listens at " + candidate.address());
        } else if (!promoteMayBeInFlight && context.observed(candidate).agentLost()) {
            abort(AbortCode.CANDIDATE_GONE, "the agent of " + candidate.address() + " has stopped sending heartbeats");
        } else if (watch.hasRestarted()) {
            giveUp(AbortCode.CANDIDATE_GONE, candidate.address() + " has restarted and may have older data");
        } else if (watch.isBlocked()) {
            giveUp(
                    AbortCode.PROMOTION_FAILED,
                    candidate.address() + " does not answer, and another replica is available");
        } else if (!commandPending && context.now().millisSince(lastAttemptNanos) >= RETRY_AFTER_MILLIS) {
            advance();
        }
    }

    @Override
    void onLeadershipConfirmed() {
        if (waitsForConfirmation) {
            advanceIfIdle();
        }
    }

    private void advanceIfIdle() {
        if (!isEnding() && !abortCheckPending && !commandPending) {
            advance();
        }
    }

    private void advance() {
        commandPending = true;
        lastAttemptNanos = context.now().nanos();
        ObservedNode old = context.observed(oldPrimary);
        evidence.recordIfDown(old);
        if (RequestChecks.canBeFenced(old) && !evidence.isFenced(old)) {
            sendCommand(oldPrimary, driver.fence(), Long.MAX_VALUE, COMMAND_TIMEOUT_MILLIS, this::onFenceOutcome);
        } else if (evidence.mustBeKilled(old) && !evidence.isFenced(old)) {
            sendCommand(
                    oldPrimary,
                    new AgentCommand.KillNode(old.runId()),
                    Long.MAX_VALUE,
                    COMMAND_TIMEOUT_MILLIS,
                    this::onFenceOutcome);
        } else if (evidence.acceptsNoWrites(old)) {
            writableClaimant().ifPresentOrElse(this::fence, this::promote);
        } else if (old.agentLost() && !(evidence.mayRelyOnLeaseExpiry() && evidence.isUnreachable())) {
            giveUpAfter(
                    evidence.mayRelyOnLeaseExpiry() ? FENCE_WITHIN_MILLIS : -1,
                    "its agent has stopped sending heartbeats");
        } else {
            giveUpAfter(old.agentLost() ? Long.MAX_VALUE : FENCE_WITHIN_MILLIS, "it does not answer");
        }
    }

    /** Returns another node of the shard that accepts writes for the shard's keys, if there is one. */
    private Optional<ObservedNode> writableClaimant() {
        return context.view(shard).replicas().stream()
                .filter(node -> !node.id().equals(candidate.id()) && node.isUpAs(NodeRole.PRIMARY))
                .filter(node -> node.reportedState()
                        .filter(v -> driver.acceptsWrites(shard, v))
                        .isPresent())
                .findFirst();
    }

    private void fence(ObservedNode writableClaimant) {
        sendCommand(writableClaimant.node(), driver.fence(), Long.MAX_VALUE, COMMAND_TIMEOUT_MILLIS, outcome -> {
            commandPending = false;
            if (!isEnding() && outcome.done()) {
                advance();
            } else if (!isEnding()) {
                giveUpAfter(
                        FENCE_WITHIN_MILLIS,
                        writableClaimant.name() + " still claims the shard's slots: " + outcome.text());
            }
        });
    }

    private void giveUpAfter(long millis, String reason) {
        commandPending = false;
        if (context.now().millisSince(beganNanos) > millis) {
            giveUp(AbortCode.FENCE_FAILED, reason);
        }
    }

    private void onFenceOutcome(CommandOutcome outcome) {
        commandPending = false;
        if (isEnding()) {
            return;
        }
        if (outcome.done()) {
            evidence.onFenced(outcome);
            advance();
        } else if (outcome.kind() == CommandOutcome.Kind.STALE) {
            // A retry cannot succeed: the agent has seen a newer term or shard epoch.
            giveUp(AbortCode.FENCE_FAILED, outcome.text());
        } else if (outcome.kind() == CommandOutcome.Kind.NOT_DONE
                && !context.observed(oldPrimary).isDown()) {
            giveUpAfter(promoteMayBeInFlight ? FENCE_WITHIN_MILLIS : -1, outcome.text());
        }
    }

    private void giveUp(AbortCode code, String reason) {
        commandPending = false;
        if (!promoteMayBeInFlight) {
            abort(code, reason);
            return;
        }
        abortCheckPending = true;
        long nextEpoch = election.epoch() + 1;
        context.send(
                candidate,
                shard.id(),
                nextEpoch,
                new AgentCommand.Report(),
                Long.MAX_VALUE,
                COMMAND_TIMEOUT_MILLIS,
                outcome -> onAbortCheckOutcome(outcome, code, reason));
    }

    private void onAbortCheckOutcome(CommandOutcome outcome, AbortCode code, String reason) {
        abortCheckPending = false;
        if (isEnding()) {
            return;
        }
        if (candidateIsPrimary() || candidateDiedAsPrimary()) {
            finish();
        } else if (outcome.report().isPresent() && outcome.kind() != CommandOutcome.Kind.UNKNOWN) {
            if (mayHaveLostPromotion()) {
                abandonCandidate("may have restarted");
            } else {
                abort(code, reason);
            }
        }
    }

    private void promote() {
        waitsForConfirmation = !leases.maySendCommand(candidate) || !isLeadershipRecent();
        if (waitsForConfirmation || !watch.hasRecentHeartbeat()) {
            commandPending = false;
            return;
        }
        if (watch.hasLessThanWhenElected()) {
            giveUp(AbortCode.CANDIDATE_GONE, candidate.address() + " may have lost data since it was chosen");
            return;
        }
        if (!proof.advance()) {
            commandPending = false;
            proof.failure().ifPresent(doubt -> giveUp(AbortCode.CANDIDATE_BEHIND, doubt));
            return;
        }
        String candidateRunId = watch.pinProcess();
        promoteSent = Optional.of(context.now());
        promoteMayBeInFlight = true;
        long commandDeadline = context.now().nanosAfter(COMMAND_TIMEOUT_MILLIS);
        long notAfter = evidence.isLeaseExpired(context.observed(oldPrimary))
                ? commandDeadline
                : Math.min(commandDeadline, evidence.evidenceExpiresNanos());
        promoteDeadlineNanos = promoteDeadlineNanos - commandDeadline > 0 ? promoteDeadlineNanos : commandDeadline;
        sendCommand(
                candidate,
                promoteCommand(0, candidateRunId, evidence.harmlessRunId()),
                notAfter,
                COMMAND_TIMEOUT_MILLIS,
                outcome -> {
                    commandPending = false;
                    onPromoteOutcome(outcome);
                });
    }

    /**
     * Returns whether a recent confirmation or commit proves this leadership. A deposed leader must soon stop sending
     * Promote commands, because its successor may give up on a silent candidate.
     */
    private boolean isLeadershipRecent() {
        boolean ownDecision = !times.candidateRunId().isEmpty();
        return leases.isLeadershipFresh()
                || (ownDecision && context.now().millisSince(times.decidedNanos()) <= COMMAND_TIMEOUT_MILLIS);
    }

    private void finish() {
        promoteSent.ifPresent(sent -> recordStat("promoteMicros", context.now().microsSince(sent.nanos())));
        activate();
        EmptyPromotionCheck.recordLossIfEmpty(context, shard.id(), candidate, oldPrimary);
    }

    private void onPromoteOutcome(CommandOutcome outcome) {
        if (isEnding()) {
            return;
        }
        if (outcome.done()) {
            finish();
            return;
        }
        switch (outcome.kind()) {
            case NOT_DONE -> onPromoteFailed(outcome.text());
            // A retry cannot succeed: a leader has already started to abort this election.
            case STALE -> giveUp(AbortCode.PROMOTION_FAILED, outcome.text());
            case DONE, UNKNOWN -> mayBePromoted = true;
            // Retried shortly. From now on, the candidate's agent grants the old primary no more peer leases.
            case LATER -> {}
        }
    }

    /** Handles a failed Promote. {@link #reconcile} handles a candidate that is down. */
    private void onPromoteFailed(String reason) {
        ObservedNode observed = context.observed(candidate);
        if (watch.hasRestarted() || evidence.isOldPrimaryBackWithoutData()) {
            reconcile();
        } else if (mayBePromoted && observed.isUp()) {
            giveUp(AbortCode.PROMOTION_FAILED, reason);
        } else if (!mayBePromoted && !observed.isDown()) {
            abort(AbortCode.PROMOTION_FAILED, reason);
        }
    }
}
