package io.slotkeeper.core.failover;

import io.slotkeeper.core.analysis.ObservedNode;
import io.slotkeeper.core.context.CommandOutcome;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.driver.ShardDriver;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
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

    private boolean preparing;
    private boolean checking;
    private boolean commandPending;
    /** Whether ResumeWrites was sent to the old primary before the abort. */
    private boolean resumed;

    private long preparingSinceNanos;
    private long pauseSentNanos;
    private long lastAttemptNanos;
    /** The Promote to retry, which the candidate's agent has refused because of a peer lease. */
    private Optional<AgentCommand> refusedPromote = Optional.empty();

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
        prepare(context.now().nanos());
    }

    private void prepare(long beganNanos) {
        Optional<ShardDriver.Preparation> preparation = driver.prepareSwitchover();
        preparingSinceNanos = beganNanos;
        lastAttemptNanos = context.now().nanos();
        if (preparation.isEmpty() || context.now().millisSince(beganNanos) >= PREPARE_TIMEOUT_MILLIS) {
            preparing = false;
            pause();
            return;
        }
        commandPending = true;
        sendCommand(candidate, preparation.get().command(), Long.MAX_VALUE, timeoutMillis, outcome -> {
            commandPending = false;
            preparing = !outcome.done() && isThirdNodeUp();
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
        check();
    }

    @Override
    void reconcile() {
        if (isEnding() || commandPending) {
            return;
        }
        if (preparing && context.now().millisSince(lastAttemptNanos) >= PREPARE_RETRY_MILLIS) {
            prepare(preparingSinceNanos);
        } else if (checking && context.now().millisSince(lastAttemptNanos) >= CHECK_RETRY_MILLIS) {
            check();
        } else if (refusedPromote.isPresent()
                && context.now().millisSince(lastAttemptNanos) >= PEER_LEASE_RETRY_MILLIS) {
            promote(refusedPromote.get());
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
        if (!leases.maySendCommand(candidate)) {
            rollBack(AbortCode.SWITCHOVER_TIMED_OUT, "the replica's agent has just started; try again");
            return;
        }
        String expectedId = outcome.offset() > 0
                ? history.get()
                : context.observed(candidate).runId();
        promote(promoteCommand(
                outcome.offset(), expectedId, context.observed(oldPrimary).runId()));
    }

    private void promote(AgentCommand promotion) {
        refusedPromote = Optional.empty();
        lastAttemptNanos = context.now().nanos();
        sendCommand(candidate, promotion, promoteDeadlineNanos(), timeoutMillis, outcome -> {
            if (outcome.kind() == CommandOutcome.Kind.LATER
                    && context.now().nanosAfter(PEER_LEASE_RETRY_MILLIS) - promoteDeadlineNanos() < 0) {
                refusedPromote = Optional.of(promotion);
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
                resumeWrites();
            }
            case NOT_DONE, LATER -> onNotPromoted(outcome.text());
            case STALE, UNKNOWN -> check();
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

    private void resumeWrites() {
        commandPending = true;
        sendCommand(oldPrimary, driver.demote(candidate), Long.MAX_VALUE, RESUME_TIMEOUT_MILLIS, outcome -> {
            recordStat("blockedMicros", context.now().microsSince(pauseSentNanos));
            checking = true;
            commandPending = false;
            if (!outcome.done() && candidateDiedUnnoticed()) {
                returnToOldPrimary();
            } else {
                activate();
            }
        });
    }

    /**
     * Returns whether the candidate went down before the old primary learned of the promotion. No node follows the
     * candidate then, and its disk may hold almost nothing. The old primary still has all data and its slots.
     */
    private boolean candidateDiedUnnoticed() {
        ObservedNode old = context.observed(oldPrimary);
        return context.observed(candidate).isDown()
                && old.isUpAs(NodeRole.PRIMARY)
                && old.reportedState().filter(v -> driver.ownsShard(shard, v)).isPresent()
                && !hasLostItsData(old);
    }

    private void check() {
        checking = true;
        commandPending = true;
        lastAttemptNanos = context.now().nanos();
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
        commandPending = false;
        if (isEnding()) {
            return;
        }
        ObservedNode successor = context.observed(candidate);
        if (candidateIsPrimary() || candidateDiedAsPrimary()) {
            resumeWrites();
        } else if (outcome.done()
                && (successor.isUpAs(NodeRole.REPLICA) || successor.isDown() || mayHaveLostPromotion())) {
            onNotPromoted("the replica was not promoted");
        } else if (isDemoted(context.observed(oldPrimary))) {
            resumeWrites();
        } else if (stillServes(context.observed(oldPrimary))) {
            returnToOldPrimary();
        } else if (!context.observed(oldPrimary).isUpAs(NodeRole.PRIMARY)
                || hasLostItsData(context.observed(oldPrimary))) {
            tryEndForSilentCandidate(promoteDeadlineNanos());
        }
    }

    private void returnToOldPrimary() {
        commandPending = false;
        checking = true;
        isolateAndAbort(AbortCode.CANDIDATE_CUT_OFF, "");
    }

    @Override
    void onAborted() {
        if (!resumed) {
            sendCommand(
                    oldPrimary,
                    new AgentCommand.ResumeWrites(false),
                    Long.MAX_VALUE,
                    RESUME_TIMEOUT_MILLIS,
                    outcome -> {});
        }
    }

    private boolean isDemoted(ObservedNode old) {
        return old.isUpAs(NodeRole.REPLICA)
                && (driver.keepsRoleOnRestart() || !context.view(shard).isPrimaryUnverified())
                && old.reportedState()
                        .filter(v -> v.primary().equals(Optional.of(candidate.id())))
                        .isPresent();
    }

    /**
     * Returns whether the old primary still owns the shard long after the promotion's deadline. By then, gossip would
     * have demoted the old primary if the two nodes were connected. A candidate that was promoted and cut off at once
     * is fenced by then, because its only lease was the one from its promotion.
     */
    private boolean stillServes(ObservedNode old) {
        long settledMillis = context.leaseOf(shard.id()).fencedAfterNanos() / 1_000_000 + 1;
        return context.now().millisSince(pauseSentNanos) > timeoutMillis + settledMillis
                && old.isUpAs(NodeRole.PRIMARY)
                && old.reportedState().filter(v -> driver.ownsShard(shard, v)).isPresent()
                && !(hasLostItsData(old)
                        && context.now().millisSince(pauseSentNanos) < SilentCandidate.WAIT_FOR_DATA_MILLIS);
    }

    /** Returns whether the old primary has restarted empty, while the candidate still has keys. */
    private boolean hasLostItsData(ObservedNode old) {
        return old.reportedState()
                        .filter(v -> v.fullSyncBlocked() && v.keys() == 0)
                        .isPresent()
                && context.observed(candidate)
                        .reportedState()
                        .filter(v -> v.keys() > 0)
                        .isPresent();
    }

    private void rollBack(AbortCode code, String reason) {
        commandPending = true;
        resumed = true;
        sendCommand(
                oldPrimary, new AgentCommand.ResumeWrites(false), Long.MAX_VALUE, RESUME_TIMEOUT_MILLIS, outcome -> {
                    checking = true;
                    commandPending = false;
                    abort(code, reason);
                });
    }
}
