package io.slotkeeper.core.failover;

import io.slotkeeper.core.diagnosis.Evidence;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.WriteStop;
import io.slotkeeper.core.driver.ShardDriver;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.OutboundCommand;
import io.slotkeeper.core.protocol.PermittedCommand;
import io.slotkeeper.core.protocol.PermittedCommands;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.Election;
import io.slotkeeper.core.raftlog.ElectionAborted;
import io.slotkeeper.core.raftlog.PrimaryActivated;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.safety.Facts;
import io.slotkeeper.core.safety.Permit;
import io.slotkeeper.core.safety.Verdict;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Carries out one open election. This base class holds the logic that failovers and switchovers share. */
abstract class PromotionRun {
    private static final long ISOLATE_TIMEOUT_MILLIS = 1500;

    final LoopContext context;
    final ShardDriver driver;
    final Election election;
    final Shard shard;
    final Node candidate;
    final Node oldPrimary;
    final PromotionTimes times;
    private final Map<String, Long> stats = new TreeMap<>();
    private final SilentCandidate silentCandidate;
    private End end = End.OPEN;

    /** The steps with which every election ends, whatever the phase of its run. */
    private enum End {
        OPEN,
        ISOLATING,
        PROPOSED
    }

    PromotionRun(LoopContext context, ShardDrivers drivers, Election election, PromotionTimes times) {
        this.context = context;
        this.election = election;
        this.times = times;
        this.shard = context.state().map().shard(election.shard()).orElseThrow();
        this.candidate = shard.node(election.candidate()).orElseThrow();
        this.oldPrimary = shard.node(election.oldPrimary()).orElseThrow();
        this.driver = drivers.of(shard);
        this.silentCandidate = new SilentCandidate(context, driver, shard, candidate);
        stats.put("epoch", election.epoch());
        stats.put("estimatedLossBytes", election.estimatedLossBytes());
    }

    /** Starts an election that this leader has just committed. */
    abstract void start();

    /** Resumes an election that this leader found open in the Raft log. */
    abstract void resume();

    /** Advances the election after a tick, or after a report from a node of the shard. */
    abstract void reconcile();

    /** Called when the abort of the election is committed. */
    void onAborted() {}

    /** Called when the leadership is confirmed, which may allow a Promote that had to wait. */
    void onLeadershipConfirmed() {}

    /**
     * Returns whether the activation or abort has been proposed, or is about to be. No new command may be started after
     * that.
     */
    boolean isEnding() {
        return end != End.OPEN;
    }

    void recordStat(String name, long value) {
        stats.put(name, value);
    }

    Map<String, Long> stats() {
        return stats;
    }

    /** Returns whether the candidate reports that it is the shard's primary, which proves the promotion. */
    boolean candidateIsPrimary() {
        ObservedNode observed = context.observed(candidate);
        return observed.isUp() && wasPromoted(observed);
    }

    /**
     * Returns whether the candidate was promoted and its process then went down. Writes that it acknowledged in between
     * are on its disk.
     */
    boolean candidateDiedAsPrimary() {
        ObservedNode observed = context.observed(candidate);
        return observed.isDown() && wasPromoted(observed);
    }

    /** Returns whether a restart may have undone the promotion. A new leader does not know which process was elected. */
    boolean mayHaveLostPromotion() {
        ObservedNode successor = context.observed(candidate);
        return !driver.keepsRoleOnRestart()
                && successor.isUpWithState()
                && !successor.runId().equals(times.candidateRunId());
    }

    private boolean wasPromoted(ObservedNode observed) {
        return observed.reports(v -> driver.isPromoted(shard, v));
    }

    /**
     * Ends the election if the candidate's agent is silent and the outcome can be decided; see {@link SilentCandidate}.
     *
     * @param promoteDeadlineNanos the latest deadline of any Promote
     * @return whether the election is ending
     */
    boolean tryEndForSilentCandidate(long promoteDeadlineNanos) {
        switch (silentCandidate.judge(promoteDeadlineNanos)) {
            case PROMOTED -> activate();
            case LOST -> abandonCandidate("is unreachable");
            case OPEN -> {}
        }
        return isEnding();
    }

    /**
     * Aborts the election of a lost candidate. From then on, the old primary's data counts as newer than the
     * candidate's only if the old primary still has all of it.
     */
    void abandonCandidate(String condition) {
        ObservedNode old = context.observed(oldPrimary);
        String reason =
                candidate.address() + " " + condition + "; writes that it accepted as a primary, if any, are lost";
        if (!old.isUpAs(NodeRole.PRIMARY)) {
            abort(AbortCode.CANDIDATE_GONE, reason);
        } else if (old.reports(ReportedNodeState::isUnverified)) {
            isolateAndAbort(AbortCode.CANDIDATE_GONE, reason);
        } else {
            isolateAndAbort(AbortCode.CANDIDATE_CUT_OFF, "");
        }
    }

    /**
     * Isolates the old primary from the candidate, and then aborts the election. The candidate may have been promoted.
     * If the old primary later became its replica, it would lose all writes that it accepts from now on. The old
     * primary stays fenced until the abort is committed.
     */
    void isolateAndAbort(AbortCode code, String reason) {
        end = End.ISOLATING;
        sendCommand(oldPrimary, driver.isolate(candidate), Long.MAX_VALUE, ISOLATE_TIMEOUT_MILLIS, outcome -> {
            end = End.OPEN;
            ObservedNode old = context.observed(oldPrimary);
            if (outcome.done()
                    || old.isDown()
                    || (old.agentLost() && !old.reachable().orElse(true))) {
                abort(code, reason);
            }
        });
    }

    void sendCommand(
            Node node,
            OutboundCommand command,
            long notAfterNanos,
            long timeoutMillis,
            Consumer<CommandOutcome> callback) {
        long deadline = notAfterNanos == Long.MAX_VALUE ? Long.MAX_VALUE : context.onAgentClock(node, notAfterNanos);
        context.send(node, shard.id(), election.epoch(), command, deadline, timeoutMillis, callback);
    }

    PermittedCommand promoteCommand(
            Permit<Facts.Promotion> permit,
            long minOffset,
            String expectedData,
            String fencedRunId,
            Optional<String> replicationId) {
        return PermittedCommands.promote(
                permit,
                driver.claim(shard, election),
                minOffset,
                expectedData,
                fencedRunId,
                context.grantedLeases(),
                replicationId);
    }

    /** Returns the evidence about the shard as it is now. */
    Evidence evidence() {
        return context.view(context.state().map().shard(shard.id()).orElse(shard))
                .evidence();
    }

    /** The other parameters are those of {@link Evidence#promotion}. */
    Verdict<Facts.Promotion> decidePromotion(
            WriteStop stop, boolean leadershipConfirmed, Optional<String> confirmedWritesDoubt) {
        Evidence.Mandate mandate = new Evidence.Mandate(
                leadershipConfirmed,
                !context.eligibility().isOutsidePeerLease(candidate.id()),
                election.isRequested(),
                election.isForced());
        return evidence().promotion(context.observed(candidate), stop, mandate, confirmedWritesDoubt);
    }

    void activate() {
        proposeEnd(new PrimaryActivated(
                shard.id(), election.epoch(), stats, context.now().epochMillis()));
    }

    void abort(AbortCode code, String reason) {
        String text = code.text() + (reason.isEmpty() ? "." : ": " + reason + ".");
        proposeEnd(new ElectionAborted(
                shard.id(), election.epoch(), code.name(), text, context.now().epochMillis()));
    }

    /**
     * Handles a failed proposal of the activation or abort. The proposal is repeated when the shard is next reconciled.
     */
    void onEndProposalFailed() {
        end = End.OPEN;
    }

    private void proposeEnd(SlotMapRecord record) {
        end = context.propose(record) ? End.PROPOSED : End.OPEN;
    }
}
