package io.slotkeeper.core.failover;

import io.slotkeeper.core.candidate.Exclusion;
import io.slotkeeper.core.candidate.SkipReason;
import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.WriteStop;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.PermittedCommand;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.Election;
import io.slotkeeper.core.safety.Facts;
import io.slotkeeper.core.safety.Gate;
import io.slotkeeper.core.safety.Permit;
import io.slotkeeper.core.safety.Verdict;
import io.slotkeeper.core.safety.WaitReason;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Carries out a failover after its election is committed. It asks the {@link Gate} for a permit, and works on whatever the
 * gate is waiting for.
 *
 * <pre>
 * phase      event or answer of the gate                   action                              next phase
 * Waiting    the old primary may write, and answers        send Fence, or KillNode if it hangs Fencing
 *            the old primary may write, and is silent      send ExpireTimer, or give up        Fencing, Checking
 *            another node accepts writes                   send Fence to that node             Fencing
 *            the leadership or a report is awaited                                             Waiting
 *            the candidate may lack confirmed writes       see {@link CandidateProof}          Waiting, Checking
 *            the candidate's data is foreign or stale      give up                             Checking
 *            a permit                                      send Promote                        Promoting
 * Fencing    any outcome                                   ask the gate again, or give up      Waiting, Checking
 * Promoting  success                                       activate the new primary
 *            the old primary is back                       send Fence                          Promoting
 *            failure                                       abort, or give up                   Waiting, Checking
 *            unknown outcome, or a peer lease is in effect retry                               Waiting
 * Checking   the candidate reports its role                activate or abort
 *            no reply                                                                          Waiting
 * any other  it is a primary after a permit                activate the new primary
 *            it is down, has restarted or is blocked       give up; see {@link CandidateWatch} Checking
 * any        its agent is lost after a Promote             see {@link SilentCandidate}
 * </pre>
 *
 * <p>Giving up aborts the election at once if no Promote was sent. Otherwise the leader sends the candidate a Report command
 * with the next shard epoch, so that its agent rejects any delayed Promote. Electing another replica before that reply could
 * cause a split-brain, because the candidate may already be a primary.
 */
final class FailoverRun extends PromotionRun {

    private static final long COMMAND_TIMEOUT_MILLIS = 2000;
    private static final long RETRY_AFTER_MILLIS = 100;
    private static final long FENCE_WITHIN_MILLIS = 3000;

    /** The maximum age of a restart that is attributed to this failover. */
    private static final long RECENT_RESTART_MILLIS = 60_000;

    private sealed interface Phase {

        /** No command is pending. The reason is the gate's last answer, if the run waits for that. */
        record Waiting(Optional<WaitReason> reason) implements Phase {}

        record Fencing(Node node) implements Phase {}

        record Promoting(long sentNanos) implements Phase {}

        /** The run has given up, and waits for the candidate's report. */
        record Checking(AbortCode code, String reason) implements Phase {}
    }

    /** What is known about the Promote commands of this leader and the previous one. */
    private enum Promotes {
        NONE_SENT,
        MAY_BE_IN_FLIGHT,
        MAY_HAVE_SUCCEEDED
    }

    private static final Phase IDLE = new Phase.Waiting(Optional.empty());

    private final Leases leases;
    private final long beganNanos;
    private final CandidateWatch watch;
    private final FenceEvidence fence;
    private final CandidateProof proof;
    private Phase phase = IDLE;
    private Promotes promotes = Promotes.NONE_SENT;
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
        fence = new FenceEvidence(context, leases, election, shard, times.exit());
        proof = new CandidateProof(context, election, shard, this::advance);
        fence.recordIfDown(context.observed(oldPrimary));
    }

    @Override
    void start() {
        recordStat("commitMicros", context.now().microsSince(times.decidedNanos()));
        if (times.detectMicros() >= 0) {
            recordStat("detectMicros", times.detectMicros());
        }
        if (hadPermit() && candidateIsPrimary()) {
            finish();
        } else {
            advance();
        }
    }

    @Override
    void resume() {
        promotes = Promotes.MAY_HAVE_SUCCEEDED;
        long deposedLeaderMillis =
                Math.max(COMMAND_TIMEOUT_MILLIS, context.options().leases().leaseMillis());
        promoteDeadlineNanos = context.now().nanosAfter(deposedLeaderMillis + COMMAND_TIMEOUT_MILLIS);
        advance();
    }

    @Override
    void reconcile() {
        if (isEnding()
                || (promotes != Promotes.NONE_SENT && tryEndForSilentCandidate(promoteDeadlineNanos))
                || phase instanceof Phase.Checking) {
            return;
        }
        if (hadPermit() && (candidateIsPrimary() || candidateDiedAsPrimary())) {
            finish();
        } else if (context.observed(candidate).isDown()) {
            giveUp(AbortCode.CANDIDATE_GONE, "nothing listens at " + candidate.address());
        } else if (promotes == Promotes.NONE_SENT && context.observed(candidate).agentLost()) {
            abort(AbortCode.CANDIDATE_GONE, "the agent of " + candidate.address() + " has stopped sending heartbeats");
        } else if (watch.hasRestarted()) {
            giveUp(AbortCode.CANDIDATE_GONE, candidate.address() + " has restarted and may have older data");
        } else if (watch.isBlocked()) {
            giveUp(
                    AbortCode.PROMOTION_FAILED,
                    candidate.address() + " does not answer, and another replica is available");
        } else if (context.now().millisSince(lastAttemptNanos) >= RETRY_AFTER_MILLIS) {
            fenceIfBack();
            advance();
        }
    }

    /** The old primary may return while a Promote is delayed, as a new process whose agent knows nothing of the failover. */
    private void fenceIfBack() {
        ObservedNode old = context.observed(oldPrimary);
        if (phase instanceof Phase.Promoting && !fence.isFenced(old) && RequestChecks.canBeFenced(old)) {
            lastAttemptNanos = context.now().nanos();
            sendCommand(oldPrimary, new AgentCommand.Fence(), Long.MAX_VALUE, COMMAND_TIMEOUT_MILLIS, outcome -> {
                if (outcome.done()) {
                    fence.onFenced(WriteStop.ofReply(CommandType.FENCE, outcome));
                }
            });
        }
    }

    /** A candidate that became a primary in any other way still needs a permit, so that the old primary is fenced first. */
    private boolean hadPermit() {
        return election.isExternal() || promotes != Promotes.NONE_SENT;
    }

    @Override
    void onLeadershipConfirmed() {
        if (phase.equals(new Phase.Waiting(Optional.of(WaitReason.LEADERSHIP_UNCONFIRMED)))) {
            advance();
        }
    }

    private void advance() {
        if (isEnding() || !(phase instanceof Phase.Waiting)) {
            return;
        }
        lastAttemptNanos = context.now().nanos();
        ObservedNode old = context.observed(oldPrimary);
        fence.recordIfDown(old);
        Verdict<Facts.Promotion> verdict = decidePromotion(
                fence.writeStop(old), leases.maySendCommand(candidate) && isLeadershipRecent(), proof.doubt());
        phase = new Phase.Waiting(verdict.waitReason());
        verdict.permit().ifPresent(this::promote);
        verdict.waitReason().ifPresent(reason -> workOn(reason, old));
    }

    private void workOn(WaitReason reason, ObservedNode old) {
        switch (reason) {
            case OLD_PRIMARY_MAY_WRITE, NO_LEASE_PEER -> stopWrites(old);
            case OTHER_PRIMARY ->
                fenceOther(evidence().otherPrimary(context.observed(candidate)).orElseThrow());
            case FOREIGN_DATA -> giveUp(AbortCode.CANDIDATE_GONE, candidate.address() + " now holds foreign data");
            case NEWER_DATA -> giveUp(AbortCode.CANDIDATE_BEHIND, Exclusion.STALE.text());
            case MAY_LACK_CONFIRMED_WRITES -> {
                proof.requestReports();
                proof.failure().ifPresent(doubt -> giveUp(AbortCode.CANDIDATE_BEHIND, doubt));
            }
            default -> {
                // The next confirmation or report ends the wait.
            }
        }
    }

    private void stopWrites(ObservedNode old) {
        Optional<AgentCommand> command = fence.fenceCommand(old);
        if (command.isPresent()) {
            send(
                    new Phase.Fencing(oldPrimary),
                    command.get(),
                    outcome -> onFenceOutcome(command.get().type(), outcome));
        } else if (!old.agentLost()) {
            giveUpAfter(FENCE_WITHIN_MILLIS, "it does not answer");
        } else if (!fence.mayRelyOnLeaseExpiry()) {
            giveUp(AbortCode.FENCE_FAILED, "its agent has stopped sending heartbeats");
        } else if (!fence.isUnreachable()) {
            giveUpAfter(FENCE_WITHIN_MILLIS, "its agent has stopped sending heartbeats");
        } else if (fence.nextTimerHolder().isPresent()) {
            expireTimer(fence.nextTimerHolder().get(), old);
        } else if (!fence.needsNoTimer()) {
            giveUpAfter(FENCE_WITHIN_MILLIS, SkipReason.NO_LEASE_TIMER.text());
        }
    }

    private void expireTimer(ObservedNode holder, ObservedNode old) {
        send(new Phase.Fencing(holder.node()), new AgentCommand.ExpireTimer(old.runId()), outcome -> {
            if (outcome.done()) {
                fence.onTimerExpired(old, outcome);
                advance();
            } else if (outcome.kind() == CommandOutcome.Kind.STALE) {
                giveUp(AbortCode.FENCE_FAILED, outcome.text());
            }
        });
    }

    /** Sends a fence. Its outcome is dropped if the run has given up or is ending by then. */
    private void send(Phase.Fencing fencing, AgentCommand command, Consumer<CommandOutcome> callback) {
        phase = fencing;
        sendCommand(fencing.node(), command, Long.MAX_VALUE, COMMAND_TIMEOUT_MILLIS, outcome -> {
            if (leave(fencing) && !isEnding()) {
                callback.accept(outcome);
            }
        });
    }

    /** Ends the phase, and returns whether the run was still in it. */
    private boolean leave(Phase ended) {
        boolean current = phase.equals(ended);
        phase = current ? IDLE : phase;
        return current;
    }

    private void fenceOther(ObservedNode other) {
        send(new Phase.Fencing(other.node()), new AgentCommand.Fence(), outcome -> {
            if (outcome.done()) {
                advance();
            } else {
                giveUpAfter(FENCE_WITHIN_MILLIS, other.name() + " still claims the shard's slots: " + outcome.text());
            }
        });
    }

    private void onFenceOutcome(CommandType command, CommandOutcome outcome) {
        if (outcome.done()) {
            fence.onFenced(WriteStop.ofReply(command, outcome));
            advance();
        } else if (outcome.kind() == CommandOutcome.Kind.STALE) {
            // A retry cannot succeed: the agent has seen a newer term or shard epoch.
            giveUp(AbortCode.FENCE_FAILED, outcome.text());
        } else if (outcome.kind() == CommandOutcome.Kind.NOT_DONE
                && !context.observed(oldPrimary).isDown()) {
            giveUpAfter(promotes == Promotes.NONE_SENT ? -1 : FENCE_WITHIN_MILLIS, outcome.text());
        }
    }

    private void giveUpAfter(long millis, String reason) {
        if (context.now().millisSince(beganNanos) > millis) {
            giveUp(AbortCode.FENCE_FAILED, reason);
        }
    }

    private void giveUp(AbortCode code, String reason) {
        if (promotes == Promotes.NONE_SENT) {
            phase = IDLE;
            abort(code, reason);
            return;
        }
        Phase.Checking checking = new Phase.Checking(code, reason);
        phase = checking;
        context.send(
                candidate,
                shard.id(),
                election.epoch() + 1,
                new AgentCommand.Report(),
                Long.MAX_VALUE,
                COMMAND_TIMEOUT_MILLIS,
                outcome -> {
                    if (leave(checking) && !isEnding()) {
                        onCheckOutcome(checking, outcome);
                    }
                });
    }

    private void onCheckOutcome(Phase.Checking checking, CommandOutcome outcome) {
        if (candidateIsPrimary() || candidateDiedAsPrimary()) {
            finish();
        } else if (outcome.report().isPresent() && outcome.kind() != CommandOutcome.Kind.UNKNOWN) {
            if (mayHaveLostPromotion()) {
                abandonCandidate("may have restarted");
            } else {
                abort(checking.code(), checking.reason());
            }
        }
    }

    private void promote(Permit<Facts.Promotion> permit) {
        if (!watch.hasRecentHeartbeat()) {
            return;
        }
        if (watch.hasLessThanWhenElected()) {
            giveUp(AbortCode.CANDIDATE_GONE, candidate.address() + " may have lost data since it was chosen");
            return;
        }
        proof.onUsed();
        promoteSent = Optional.of(context.now());
        promotes = promotes == Promotes.NONE_SENT ? Promotes.MAY_BE_IN_FLIGHT : promotes;
        long commandDeadline = context.now().nanosAfter(COMMAND_TIMEOUT_MILLIS);
        long notAfter = fence.isLeaseExpired(context.observed(oldPrimary))
                ? commandDeadline
                : Math.min(commandDeadline, fence.evidenceExpiresNanos());
        promoteDeadlineNanos = promoteDeadlineNanos - commandDeadline > 0 ? promoteDeadlineNanos : commandDeadline;
        Phase promoting = new Phase.Promoting(context.now().nanos());
        phase = promoting;
        PermittedCommand command =
                promoteCommand(permit, 0, watch.pinProcess(), processWithoutWrites(), watch.replicationIdToPin());
        sendCommand(
                candidate, command, notAfter, COMMAND_TIMEOUT_MILLIS, outcome -> onPromoteOutcome(promoting, outcome));
    }

    /** An agent promotes a node that is an unverified primary already only if the command names its process as the fenced one. */
    private String processWithoutWrites() {
        ObservedNode chosen = context.observed(candidate);
        return election.isForced()
                        && chosen.isUpAs(NodeRole.PRIMARY)
                        && chosen.runId().equals(times.candidateRunId())
                ? chosen.runId()
                : fence.stoppedRunId();
    }

    /**
     * Returns whether a recent confirmation or commit proves this leadership. A deposed leader must soon stop sending Promote
     * commands, because its successor may give up on a silent candidate.
     */
    private boolean isLeadershipRecent() {
        boolean ownDecision = !times.candidateRunId().isEmpty();
        return leases.isLeadershipFresh()
                || (ownDecision && context.now().millisSince(times.decidedNanos()) <= COMMAND_TIMEOUT_MILLIS);
    }

    private void finish() {
        promoteSent.ifPresent(sent -> recordStat("promoteMicros", context.now().microsSince(sent.nanos())));
        activate();
        recordLossIfEmpty();
    }

    /**
     * Records the loss if the candidate, which has just reported its promotion, is empty and the old primary had keys
     * before a recent restart. A restarted primary without the boot guard in its config file serves full syncs until
     * its agent connects, so the candidate may have synced from the empty primary since its last report.
     */
    private void recordLossIfEmpty() {
        if (context.observed(candidate)
                .reportedState()
                .filter(nodeState -> nodeState.keys() == 0)
                .isEmpty()) {
            return;
        }
        String restartedRunId = context.observed(oldPrimary).runId();
        context.sessionOf(oldPrimary)
                .filter(session -> context.now().millisSince(session.processSinceNanos()) < RECENT_RESTART_MILLIS)
                .flatMap(AgentSession::previousState)
                .filter(before ->
                        before.role() == NodeRole.PRIMARY && !before.runId().equals(restartedRunId))
                .map(ReportedNodeState::keys)
                .filter(keys -> keys > 0)
                .ifPresent(keys -> context.recordEvent(
                        Effect.ReportEvent.Level.WARNING,
                        shard.id(),
                        "PRIMARY_RESTARTED",
                        oldPrimary.label() + " has restarted, and " + candidate.label()
                                + " was promoted with no keys. The " + keys + " keys of shard " + shard.id()
                                + " are lost, unless clients deleted them. To keep replicas from syncing from a restarted primary,"
                                + " start the servers with the boot guard."));
    }

    private void onPromoteOutcome(Phase promoting, CommandOutcome outcome) {
        boolean current = leave(promoting);
        if (isEnding()) {
            return;
        }
        if (outcome.done()) {
            finish();
        } else if (outcome.kind() == CommandOutcome.Kind.UNKNOWN) {
            promotes = Promotes.MAY_HAVE_SUCCEEDED;
        } else if (current && outcome.kind() == CommandOutcome.Kind.STALE) {
            // A retry cannot succeed: a leader has already started to abort this election.
            giveUp(AbortCode.PROMOTION_FAILED, outcome.text());
        } else if (current && outcome.kind() == CommandOutcome.Kind.NOT_DONE) {
            onPromoteFailed(outcome.text());
        }
    }

    /** Handles a failed Promote. {@link #reconcile} handles a candidate that is down. */
    private void onPromoteFailed(String reason) {
        ObservedNode observed = context.observed(candidate);
        if (watch.hasRestarted() || fence.isOldPrimaryBackWithoutData()) {
            reconcile();
        } else if (promotes == Promotes.MAY_HAVE_SUCCEEDED && observed.isUp()) {
            giveUp(AbortCode.PROMOTION_FAILED, reason);
        } else if (promotes != Promotes.MAY_HAVE_SUCCEEDED && !observed.isDown()) {
            abort(AbortCode.PROMOTION_FAILED, reason);
        }
    }
}
