package io.slotkeeper.core.failover;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.diagnosis.AnalysisCode;
import io.slotkeeper.core.diagnosis.Finding;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardAnalyzer;
import io.slotkeeper.core.diagnosis.WriteStop;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.observation.Eligibility;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.raftlog.Election;
import java.util.Comparator;
import java.util.Optional;

/**
 * Decides for a {@link FailoverRun} whether the old primary may still accept writes. It accepts none if its process is
 * fenced or down, or if a lease timer has expired. This class sends no commands.
 */
final class FenceEvidence {
    /**
     * How long a report that the old primary is down or fenced remains valid. A new process may have started since the
     * report. That process rejects writes only for its first two seconds, and after that only a live agent fences it.
     */
    private static final long EVIDENCE_TTL_MILLIS = 1500;

    private final LoopContext context;
    private final Leases leases;
    private final Election election;
    private final Shard shard;
    private final Node oldPrimary;
    private final long beganNanos;
    /** The write stop that a command of this run has caused. */
    private WriteStop fenced = WriteStop.NONE;

    /** The latest evidence of a fence or an exit. */
    private WriteStop stopped;

    private WriteStop timer = WriteStop.NONE;

    /** The agent process that has let its timer expire. Its successor would consent to the end of the pause. */
    private Optional<AgentIdentity> timerHolder = Optional.empty();

    /**
     * Starts to collect evidence.
     *
     * @param exit the evidence that the process was down when the failover was decided
     */
    FenceEvidence(LoopContext context, Leases leases, Election election, Shard shard, WriteStop exit) {
        this.context = context;
        this.leases = leases;
        this.election = election;
        this.shard = shard;
        this.oldPrimary = shard.node(election.oldPrimary()).orElseThrow();
        this.beganNanos = context.now().nanos();
        this.stopped = exit;
    }

    /** Records that a command has fenced or killed the old primary's process. */
    void onFenced(WriteStop stop) {
        fenced = stop;
        stopped = stop;
    }

    /** Returns the holder whose timer should expire next: preferably one that has expired already, and then the candidate. */
    Optional<ObservedNode> nextTimerHolder() {
        return hasTimerExpired(context.observed(oldPrimary))
                ? Optional.empty()
                : context.eligibility()
                        .timerHolders(context.view(shard))
                        .max(Comparator.comparing((ObservedNode holder) ->
                                        holder.timer().orElseThrow().expired())
                                .thenComparing(holder -> holder.id().equals(election.candidate())));
    }

    /** Records a holder's reply to {@link AgentCommand.ExpireTimer}. */
    void onTimerExpired(ObservedNode old, CommandOutcome outcome) {
        timer = WriteStop.ofTimer(old, outcome);
        timerHolder = outcome.report().map(AgentReport::identity);
    }

    private boolean hasTimerExpired(ObservedNode old) {
        return timer.holdsFor(old)
                && timerHolder
                        .flatMap(holder -> context.detector().session(holder.name()))
                        .map(session -> session.report().identity())
                        .equals(timerHolder);
    }

    /** Returns whether the old primary needs no timer: it has no slots, or the operator has declared it stopped. */
    boolean needsNoTimer() {
        return election.isForced() || Eligibility.needsNoTimer(shard);
    }

    String stoppedRunId() {
        return stopped.runId();
    }

    /**
     * Returns whether the old primary must be killed because it cannot be fenced. A manual failover does not wait for a
     * busy primary to finish, or for its agent to reconnect to it.
     */
    private boolean mustBeKilled(ObservedNode old) {
        return old.isIn(ProcessState.HUNG) || (election.isRequested() && RequestChecks.mustBeKilled(old));
    }

    /**
     * Returns why the old primary accepts no writes. This is checked again before every Promote, regardless of earlier commands.
     * A process that was recently seen down qualifies, because a restarted server rejects writes for long enough after its start.
     */
    WriteStop writeStop(ObservedNode old) {
        // A stalled leader may not have processed the agent's latest heartbeats yet.
        boolean stalled = !old.agentAlive()
                && context.lagMillis() > context.options().failover().maxLeaderLagMillis();
        if (stalled || fenceCommand(old).isPresent()) {
            return WriteStop.NONE;
        }
        return stopped.holdsFor(old) && context.now().nanos() - evidenceExpiresNanos() < 0 ? stopped : leaseExpiry(old);
    }

    /** Returns the command that stops the old primary's writes, if its current process still needs one and can take one. */
    Optional<AgentCommand> fenceCommand(ObservedNode old) {
        if (isFenced(old)) {
            return Optional.empty();
        }
        if (RequestChecks.canBeFenced(old)) {
            return Optional.of(new AgentCommand.Fence());
        }
        return mustBeKilled(old) ? Optional.of(new AgentCommand.KillNode(old.runId())) : Optional.empty();
    }

    /** Returns whether the old primary stays closed for good, so that a Promote needs no short deadline. */
    boolean isLeaseExpired(ObservedNode old) {
        return mayRelyOnLeaseExpiry() && leaseExpiry(old).holdsFor(old);
    }

    private WriteStop leaseExpiry(ObservedNode old) {
        WriteStop expiry = hasTimerExpired(old)
                ? timer
                : needsNoTimer() && nextTimerHolder().isEmpty()
                        ? WriteStop.ofLeaseExpiry(old, leases.leftMillis(oldPrimary))
                        : WriteStop.NONE;
        return expiry.holdsFor(old) && isAboutSilence() && isUnreachable() ? expiry : WriteStop.NONE;
    }

    long evidenceExpiresNanos() {
        long receivedNanos =
                context.sessionOf(oldPrimary).map(AgentSession::receivedNanos).orElse(beganNanos);
        return receivedNanos + EVIDENCE_TTL_MILLIS * 1_000_000;
    }

    /**
     * Returns whether the old primary is still unreachable. A node is never replaced only because its agent is silent.
     */
    boolean isUnreachable() {
        return ShardAnalyzer.analyze(context.view(shard)).stream()
                .map(Finding::code)
                .anyMatch(code -> code == AnalysisCode.PRIMARY_UNREACHABLE
                        || (code == AnalysisCode.PRIMARY_PARTITIONED
                                && (election.isRequested()
                                        || context.options().failover().promotePartitioned())));
    }

    /**
     * Returns whether the old primary's current process is fenced. A fence ends with its process, so a restarted node
     * must be fenced again.
     */
    boolean isFenced(ObservedNode old) {
        return fenced.holdsFor(old);
    }

    /** Records a process that is seen down. A process that starts later does not count as harmless. */
    void recordIfDown(ObservedNode old) {
        if (old.isDown()) {
            stopped = WriteStop.ofExit(old);
        }
    }

    /** The old primary may outlast a candidate that is no peer of its lease. Only the operator can rule that out. */
    boolean mayRelyOnLeaseExpiry() {
        return isAboutSilence()
                && (!context.eligibility().isOutsidePeerLease(election.candidate()) || election.isForced());
    }

    /** Any other election was decided on a report of the old primary's agent, and did not consider its silence. */
    private boolean isAboutSilence() {
        return election.isRequested()
                || isCause(AnalysisCode.PRIMARY_UNREACHABLE)
                || isCause(AnalysisCode.PRIMARY_PARTITIONED);
    }

    /**
     * Returns whether the old primary has restarted without its data and is not fenced yet. It must be fenced before
     * the candidate's last attempt. If the election were aborted instead, the old primary would accept writes that the
     * next failover loses.
     */
    boolean isOldPrimaryBackWithoutData() {
        return !isFenced(context.observed(oldPrimary))
                && ShardAnalyzer.analyze(context.view(shard)).stream()
                        .anyMatch(finding -> finding.code() == AnalysisCode.PRIMARY_RESTARTED_EMPTY);
    }

    private boolean isCause(AnalysisCode code) {
        return election.cause().equals(code.name());
    }
}
