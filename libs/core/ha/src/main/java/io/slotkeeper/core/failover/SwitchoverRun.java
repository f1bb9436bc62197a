package io.slotkeeper.core.failover;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.WriteStop;
import io.slotkeeper.core.driver.ShardDriver;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.PermittedCommand;
import io.slotkeeper.core.protocol.PermittedCommands;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.Election;
import io.slotkeeper.core.safety.Facts;
import io.slotkeeper.core.safety.Permit;
import io.slotkeeper.core.safety.Verdict;
import io.slotkeeper.core.safety.WaitReason;
import java.util.Optional;

/**
 * Carries out a switchover after its election is committed: pauses writes on the old primary, promotes the candidate
 * when it has caught up, and resumes the clients.
 *
 * <pre>
 * phase and command             outcome                                            next
 * Preparing                     success, or no success within 3 s                  Pausing
 *   the driver's preparation    no reply                                           abort
 * Pausing                       success; the reply has the offset to wait for      Promoting
 *   PauseWrites to the          failure, the old primary has restarted, or the     RollingBack
 *   old primary                 candidate has a different replication ID
 * Promoting                     success                                            Demoting
 *   Promote to the candidate    failure                                            RollingBack
 *                               unknown                                            Checking
 *                               refused because of a peer lease for an earlier     retry until the deadline
 *                               primary
 * Demoting                      the candidate is down, and the old primary has     isolate
 *   the driver demotes the      not learned of the promotion
 *   old primary                 any other outcome                                  activate
 * Checking                      the candidate is a primary                         Demoting
 *   Report to the candidate,    the candidate is a replica                         RollingBack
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

    private static final long PREPARE_RETRY_MILLIS = 50;
    /** After this time the switchover proceeds without its preparation. */
    private static final long PREPARE_TIMEOUT_MILLIS = 3_000;

    private static final long CHECK_RETRY_MILLIS = 100;
    private static final long PEER_LEASE_RETRY_MILLIS = 20;
    private static final long RESUME_TIMEOUT_MILLIS = 1500;

    private final Leases leases;
    private final long timeoutMillis;
    /** The old primary's run ID at the start of the switchover. A later process may have started with older data. */
    private final String oldPrimaryRunId;

    private Phase phase = new Phase.Pausing();

    /** Whether ResumeWrites was sent to the old primary before the abort. */
    private boolean resumed;

    /** The outcome of the Promote command, or of the latest check of the candidate; empty if no Promote was sent. */
    private Optional<CommandOutcome> candidateReply = Optional.empty();

    private long pauseSentNanos;
    private long lastAttemptNanos;

    /** Each phase but {@link Waiting} has one pending command. */
    private sealed interface Phase {

        record Preparing(long sinceNanos) implements Phase {}

        record Pausing() implements Phase {}

        record Promoting(PermittedCommand command) implements Phase {}

        record Demoting() implements Phase {}

        record Checking() implements Phase {}

        record RollingBack(AbortCode code, String reason) implements Phase {}

        /** The run enters the next phase once that much time has passed since its last attempt. */
        record Waiting(Phase next, long millis) implements Phase {}
    }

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
        this.oldPrimaryRunId = context.observed(oldPrimary).runId();
    }

    @Override
    void start() {
        recordStat("commitMicros", context.now().microsSince(times.decidedNanos()));
        enter(new Phase.Preparing(context.now().nanos()));
    }

    /** Starts a phase by sending its command. */
    private void enter(Phase next) {
        phase = next;
        lastAttemptNanos = context.now().nanos();
        if (next instanceof Phase.Preparing preparing) {
            prepare(preparing);
        } else if (next instanceof Phase.Pausing) {
            pause();
        } else if (next instanceof Phase.Promoting promoting) {
            promote(promoting);
        } else if (next instanceof Phase.Demoting) {
            demote();
        } else if (next instanceof Phase.Checking) {
            check();
        } else if (next instanceof Phase.RollingBack rollback) {
            rollBack(rollback);
        }
    }

    /** Makes the run check the candidate again, in case the election is still open by then. */
    private void checkLater() {
        phase = new Phase.Waiting(new Phase.Checking(), CHECK_RETRY_MILLIS);
    }

    private void prepare(Phase.Preparing preparing) {
        Optional<ShardDriver.Preparation> preparation = driver.prepareSwitchover();
        if (preparation.isEmpty() || context.now().millisSince(preparing.sinceNanos()) >= PREPARE_TIMEOUT_MILLIS) {
            enter(new Phase.Pausing());
            return;
        }
        sendCommand(candidate, preparation.get().command(), Long.MAX_VALUE, timeoutMillis, outcome -> {
            phase = new Phase.Waiting(preparing, PREPARE_RETRY_MILLIS);
            if (outcome.done()) {
                preparation.get().onDone().run();
            }
            if (outcome.kind() == CommandOutcome.Kind.UNKNOWN) {
                abort(AbortCode.SWITCHOVER_TIMED_OUT, outcome.text());
            } else if (outcome.done() || !isThirdNodeUp()) {
                enter(new Phase.Pausing());
            }
        });
    }

    /** Returns whether a third node is up. With its help, a failed preparation may succeed later. */
    private boolean isThirdNodeUp() {
        return context.state().map().shards().stream()
                .flatMap(Shard::nodes)
                .filter(node -> !node.equals(oldPrimary) && !node.equals(candidate))
                .anyMatch(node -> context.observed(node).isUp());
    }

    private void pause() {
        pauseSentNanos = context.now().nanos();
        sendCommand(
                oldPrimary,
                new AgentCommand.PauseWrites(timeoutMillis),
                Long.MAX_VALUE,
                timeoutMillis,
                this::onPauseOutcome);
    }

    @Override
    void resume() {
        pauseSentNanos = context.now().nanos();
        enter(new Phase.Checking());
    }

    @Override
    void reconcile() {
        if (!isEnding()
                && phase instanceof Phase.Waiting waiting
                && context.now().millisSince(lastAttemptNanos) >= waiting.millis()) {
            enter(waiting.next());
        }
    }

    private void onPauseOutcome(CommandOutcome outcome) {
        if (!outcome.done()) {
            rollBack(AbortCode.PAUSE_FAILED, outcome.text());
            return;
        }
        Optional<String> history = replicationIdOf(outcome);
        if (history.isEmpty()
                || !history.equals(context.observed(candidate).reportedState().map(ReportedNodeState::replicationId))) {
            rollBack(AbortCode.HISTORY_CHANGED, "wait until the replica has synced, then try again");
            return;
        }
        if (!context.observed(oldPrimary).runId().equals(oldPrimaryRunId)) {
            rollBack(AbortCode.HISTORY_CHANGED, "the primary has restarted; try again");
            return;
        }
        Verdict<Facts.Promotion> verdict = decidePromotion(
                WriteStop.ofReply(CommandType.PAUSE_WRITES, outcome),
                leases.maySendCommand(candidate),
                Optional.empty());
        if (verdict.waitReason().equals(Optional.of(WaitReason.LEADERSHIP_UNCONFIRMED))) {
            rollBack(AbortCode.SWITCHOVER_TIMED_OUT, "the replica's agent has just started; try again");
            return;
        }
        if (verdict.waitReason().equals(Optional.of(WaitReason.OTHER_PRIMARY))) {
            rollBack(AbortCode.SWITCHOVER_TIMED_OUT, "another node still accepts writes; try again once it is fenced");
            return;
        }
        if (!verdict.isPermitted()) {
            rollBack(AbortCode.HISTORY_CHANGED, "the data is not known to be the shard's; see `slotkeeper status`");
            return;
        }
        String expectedId = outcome.offset() > 0
                ? history.get()
                : context.observed(candidate).runId();
        enter(new Phase.Promoting(promoteCommand(
                verdict.permit().orElseThrow(),
                outcome.offset(),
                expectedId,
                context.observed(oldPrimary).runId(),
                Optional.empty())));
    }

    private void promote(Phase.Promoting promoting) {
        sendCommand(candidate, promoting.command(), promoteDeadlineNanos(), timeoutMillis, outcome -> {
            candidateReply = Optional.of(outcome);
            if (outcome.kind() == CommandOutcome.Kind.LATER
                    && context.now().nanosAfter(PEER_LEASE_RETRY_MILLIS) - promoteDeadlineNanos() < 0) {
                phase = new Phase.Waiting(promoting, PEER_LEASE_RETRY_MILLIS);
            } else {
                onPromoteOutcome(outcome, context.now().nanos());
            }
        });
    }

    private long promoteDeadlineNanos() {
        return pauseSentNanos + (timeoutMillis - MARGIN_MILLIS) * 1_000_000;
    }

    /**
     * Returns the paused primary's replication ID. A primary that has restarted has a new ID and unrelated offsets,
     * which its replica may not have noticed yet.
     */
    private static Optional<String> replicationIdOf(CommandOutcome pauseOutcome) {
        return pauseOutcome.report().flatMap(AgentReport::nodeState).map(ReportedNodeState::replicationId);
    }

    private void onPromoteOutcome(CommandOutcome outcome, long nanos) {
        switch (outcome.kind()) {
            case DONE -> {
                recordStat("promoteMicros", (nanos - pauseSentNanos) / 1000);
                enter(new Phase.Demoting());
            }
            case NOT_DONE, LATER -> onNotPromoted(outcome.text());
            case STALE, UNKNOWN -> enter(new Phase.Checking());
        }
    }

    /**
     * Handles a promotion that did not succeed. A candidate that is down may have been a primary for a moment, and may
     * have accepted writes.
     */
    private void onNotPromoted(String reason) {
        if (context.observed(candidate).isDown() || mayHaveLostPromotion()) {
            returnToOldPrimary();
        } else {
            rollBack(AbortCode.SWITCHOVER_TIMED_OUT, reason);
        }
    }

    /** An old primary that may not be overwritten has restarted, so it is fenced, and the repairs decide about its data. */
    private void demote() {
        evidence()
                .demotion(context.observed(candidate))
                .permit()
                .ifPresentOrElse(
                        permit -> sendCommand(
                                oldPrimary,
                                driver.demote(permit, candidate),
                                Long.MAX_VALUE,
                                RESUME_TIMEOUT_MILLIS,
                                outcome -> onDemotionEnded(outcome.done())),
                        () -> onDemotionEnded(false));
    }

    private void onDemotionEnded(boolean demoted) {
        recordStat("blockedMicros", context.now().microsSince(pauseSentNanos));
        checkLater();
        if (!demoted && candidateDiedUnnoticed()) {
            returnToOldPrimary();
        } else {
            activate();
        }
    }

    /**
     * Returns whether the candidate went down before the old primary learned of the promotion. No node follows the
     * candidate then, and its disk may hold almost nothing. The old primary still has all data and its slots.
     */
    private boolean candidateDiedUnnoticed() {
        ObservedNode old = context.observed(oldPrimary);
        return context.observed(candidate).isDown()
                && old.isUpAs(NodeRole.PRIMARY)
                && old.reports(v -> driver.ownsShard(shard, v))
                && !hasLostItsData(old);
    }

    private void check() {

        long nextEpoch = election.epoch() + 1;
        context.send(
                candidate,
                shard.id(),
                nextEpoch,
                new AgentCommand.Report(),
                Long.MAX_VALUE,
                timeoutMillis,
                this::onCheckOutcome);
    }

    private void onCheckOutcome(CommandOutcome outcome) {
        candidateReply = Optional.of(outcome);
        checkLater();
        if (isEnding()) {
            return;
        }
        ObservedNode successor = context.observed(candidate);
        if (candidateIsPrimary() || candidateDiedAsPrimary()) {
            enter(new Phase.Demoting());
        } else if (outcome.done()
                && (successor.isUpAs(NodeRole.REPLICA) || successor.isDown() || mayHaveLostPromotion())) {
            onNotPromoted("the replica was not promoted");
        } else if (isDemoted(context.observed(oldPrimary))) {
            enter(new Phase.Demoting());
        } else if (stillServes(context.observed(oldPrimary))) {
            returnToOldPrimary();
        } else if (!context.observed(oldPrimary).isUpAs(NodeRole.PRIMARY)
                || hasLostItsData(context.observed(oldPrimary))) {
            tryEndForSilentCandidate(promoteDeadlineNanos());
        }
    }

    private void returnToOldPrimary() {
        checkLater();
        isolateAndAbort(AbortCode.CANDIDATE_CUT_OFF, "");
    }

    @Override
    void onAborted() {
        if (!resumed) {
            tryResumeWrites(() -> {});
        }
    }

    private boolean isDemoted(ObservedNode old) {
        return old.isUpAs(NodeRole.REPLICA)
                && (driver.keepsRoleOnRestart() || !context.view(shard).isPrimaryUnverified())
                && old.reports(v -> v.primary().equals(Optional.of(candidate.id())));
    }

    /**
     * Returns whether the old primary still owns the shard long after the promotion's deadline. By then, gossip would
     * have demoted the old primary if the two nodes were connected. A candidate that was promoted and cut off at once
     * has stopped by then, because its only lease was the one from its promotion.
     */
    private boolean stillServes(ObservedNode old) {
        long settledMillis = context.options().leases().fencedAfterNanos() / 1_000_000 + 1;
        return context.now().millisSince(pauseSentNanos) > timeoutMillis + settledMillis
                && old.isUpAs(NodeRole.PRIMARY)
                && old.reports(v -> driver.ownsShard(shard, v))
                && !(hasLostItsData(old)
                        && context.now().millisSince(pauseSentNanos) < SilentCandidate.WAIT_FOR_DATA_MILLIS);
    }

    /** Returns whether the old primary has restarted empty, while the candidate still has keys. */
    private boolean hasLostItsData(ObservedNode old) {
        return old.reports(v -> v.fullSyncBlocked() && v.keys() == 0)
                && context.observed(candidate).reports(v -> v.keys() > 0);
    }

    private void rollBack(AbortCode code, String reason) {
        enter(new Phase.RollingBack(code, reason));
    }

    private void rollBack(Phase.RollingBack rollback) {
        resumed = tryResumeWrites(() -> {
            checkLater();
            abort(rollback.code(), rollback.reason());
        });
        if (!resumed) {
            checkLater();
        }
    }

    /** Ends the old primary's pause if the gate permits that, and returns whether it does. */
    private boolean tryResumeWrites(Runnable onEnded) {
        Optional<Permit<Facts.Resume>> permit =
                evidence().resume(context.observed(candidate), candidateReply).permit();
        permit.ifPresent(granted -> sendCommand(
                oldPrimary,
                PermittedCommands.resumeWrites(granted),
                Long.MAX_VALUE,
                RESUME_TIMEOUT_MILLIS,
                outcome -> onEnded.run()));
        return permit.isPresent();
    }
}
