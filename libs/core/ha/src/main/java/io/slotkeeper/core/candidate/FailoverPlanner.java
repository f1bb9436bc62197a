package io.slotkeeper.core.candidate;

import io.slotkeeper.core.diagnosis.Action;
import io.slotkeeper.core.diagnosis.AnalysisCode;
import io.slotkeeper.core.diagnosis.ConfirmedWrites;
import io.slotkeeper.core.diagnosis.DataLossAdvice;
import io.slotkeeper.core.diagnosis.DataMessages;
import io.slotkeeper.core.diagnosis.Finding;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.SavedWrites;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.map.ShardState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Turns the findings of a shard into a failover decision. This is a pure function. The guards are checked in this
 * order, and the first one that applies skips the failover:
 *
 * <pre>
 * 1 ELECTION_OPEN        the shard is not active
 * 2 MAINTENANCE_PAUSE    the operator has paused failovers; does not apply to a primary that has lost its data
 * 3 only for a silent    LEADER_ISOLATED, LEADER_OVERLOADED, PARTITION_POLICY; then, while the old lease may
 *   primary              still be valid, MASS_SILENCE or LEASE_NOT_OVER; NO_LEASE_TIMER if nothing ends it
 * 4 CANNOT_FENCE         the primary hangs, and its agent cannot kill it
 * 5 MIN_INTERVAL         the shard's last failover is too recent
 * 6 NO_ELIGIBLE_REPLICA  no replica can be promoted; REPLICAS_LAG if a replica is excluded only by its lag
 *                        CONFIRMED_WRITES_AT_RISK if that is for the sake of confirmed writes
 * 7 REPLICA_AWAITED      see {@link PendingReplicas}
 * </pre>
 *
 * <p>Guard 3 exists because missing heartbeats can be the leader's own fault. An exit that the agent reports needs no
 * such check.
 */
public record FailoverPlanner(FailoverSettings settings) {
    /** Returns the decision for a shard. The findings must be sorted with the most urgent first. */
    public Decision decide(ShardView view, List<Finding> findings, GuardContext context) {
        return findings.stream()
                .filter(FailoverPlanner::callsForPromotion)
                .findFirst()
                .map(finding -> decide(view, finding, context))
                .orElseGet(Decision.NoAction::new);
    }

    /**
     * Returns whether any finding calls for a promotion. If none does, the caller can skip building the
     * {@link GuardContext}.
     */
    public static boolean anyCallsForPromotion(List<Finding> findings) {
        return !findings.isEmpty() && findings.stream().anyMatch(FailoverPlanner::callsForPromotion);
    }

    private static boolean callsForPromotion(Finding finding) {
        return finding.code().action().promotes();
    }

    private Decision decide(ShardView view, Finding finding, GuardContext context) {
        ReplicaRanking ranking = new ReplicaRanking(
                view,
                settings.maxLagBytes(),
                context.primariesByZone(),
                context.excluded(),
                finding.code() == AnalysisCode.PRIMARY_RESTARTED_EMPTY && !hasRunningCandidate(view),
                settings.preferredZone());
        List<ObservedNode> eligible = ranking.eligible();
        Optional<SkipReason> guard = guard(view, finding, context)
                .or(() -> eligible.isEmpty()
                        ? Optional.of(noCandidateReason(ranking))
                        : reasonToWait(view, eligible.get(0)));
        if (guard.isPresent()) {
            return new Decision.Skip(finding, guard.get(), skipText(finding, guard.get(), ranking));
        }
        ObservedNode best = eligible.get(0);

        return new Decision.Promote(finding, best, LossEstimate.bytes(view, best));
    }

    /** Such a replica has all confirmed writes, even if it has no keys. */
    private static boolean hasRunningCandidate(ShardView view) {
        return view.checkpoint().isPresent()
                && view.anyReplica(replica -> ConfirmedWrites.doubtWithoutFiles(view, replica, other -> true)
                        .isEmpty());
    }

    /** A candidate that provably has all confirmed writes need not wait for other replicas. */
    private static Optional<SkipReason> reasonToWait(ShardView view, ObservedNode candidate) {
        return view.checkpoint().isPresent() ? Optional.empty() : PendingReplicas.reasonToWait(view, candidate);
    }

    private Optional<SkipReason> guard(ShardView view, Finding finding, GuardContext context) {
        if (view.shard().state() != ShardState.ACTIVE && view.shard().state().isManaged()) {
            return Optional.of(SkipReason.ELECTION_OPEN);
        }
        if (context.paused() && finding.code() != AnalysisCode.PRIMARY_RESTARTED_EMPTY) {
            return Optional.of(SkipReason.MAINTENANCE_PAUSE);
        }
        Optional<SkipReason> special = finding.code().action() == Action.WAIT_AND_PROMOTE
                ? silenceGuard(finding, context)
                : hangGuard(view, finding);
        if (special.isPresent()) {
            return special;
        }
        boolean tooSoon = context.sinceLastFailoverMillis().isPresent()
                && context.sinceLastFailoverMillis().getAsLong() < settings.minIntervalMillis();
        return tooSoon ? Optional.of(SkipReason.MIN_INTERVAL) : Optional.empty();
    }

    private Optional<SkipReason> silenceGuard(Finding finding, GuardContext context) {
        if (!context.leader().confirmed()) {
            return Optional.of(SkipReason.LEADER_ISOLATED);
        }
        if (context.leader().lagMillis() > settings.maxLeaderLagMillis()) {
            return Optional.of(SkipReason.LEADER_OVERLOADED);
        }
        if (finding.code() == AnalysisCode.PRIMARY_PARTITIONED && !settings.promotePartitioned()) {
            return Optional.of(SkipReason.PARTITION_POLICY);
        }
        if (context.lease() != GuardContext.Lease.RUNNING) {
            return Optional.of(SkipReason.NO_LEASE_TIMER)
                    .filter(reason -> context.lease() == GuardContext.Lease.WITHOUT_TIMER);
        }
        return Optional.of(
                context.leader().silentHosts() > settings.maxFailureRatio()
                        ? SkipReason.MASS_SILENCE
                        : SkipReason.LEASE_NOT_OVER);
    }

    private static Optional<SkipReason> hangGuard(ShardView view, Finding finding) {
        boolean stuck =
                finding.code() == AnalysisCode.PRIMARY_HUNG && !view.primary().canBeKilled();
        return stuck ? Optional.of(SkipReason.CANNOT_FENCE) : Optional.empty();
    }

    private static SkipReason noCandidateReason(ReplicaRanking ranking) {
        if (ranking.view().hasPrimaryRestarted()
                || ranking.view()
                        .anyReplica(replica ->
                                ranking.exclusion(replica).equals(Optional.of(Exclusion.MAY_LACK_CONFIRMED_WRITES)))) {
            return SkipReason.CONFIRMED_WRITES_AT_RISK;
        }
        boolean onlyLag = ranking.view().replicas().stream()
                .map(ranking::exclusion)
                .flatMap(Optional::stream)
                .anyMatch(exclusion -> exclusion == Exclusion.LAGGING || exclusion == Exclusion.STALE);
        return onlyLag ? SkipReason.REPLICAS_LAG : SkipReason.NO_ELIGIBLE_REPLICA;
    }

    private static String skipText(Finding finding, SkipReason reason, ReplicaRanking ranking) {
        String reasonText = reason.text();
        if (reason == SkipReason.NO_ELIGIBLE_REPLICA
                || reason == SkipReason.REPLICAS_LAG
                || reason == SkipReason.CONFIRMED_WRITES_AT_RISK) {
            reasonText += ranking.view().replicas().isEmpty()
                    ? " (the shard has none)"
                    : " (" + describeReplicas(ranking) + ")";
        }
        return finding.text() + " No failover was started: " + reasonText + "." + remedy(reason, ranking);
    }

    /** Returns the operator's next step, including the command to run. Empty if waiting resolves the problem. */
    private static String remedy(SkipReason reason, ReplicaRanking ranking) {
        ShardView view = ranking.view();
        String failover = " `slotkeeper failover " + view.shard().id() + "`";
        return switch (reason) {
            case MAINTENANCE_PAUSE ->
                (view.replicas().isEmpty() ? "" : failover + " promotes a replica despite the pause.")
                        + " `slotkeeper resume` ends a cluster-wide pause, and `slotkeeper resume --shard "
                        + view.shard().id() + "` ends a pause of this shard.";
            case NO_LEASE_TIMER -> stoppedPrimaryAdvice(view);
            case REPLICAS_LAG, REPLICA_AWAITED ->
                failover + " promotes the best replica anyway; writes that it has not received are lost.";
            case CONFIRMED_WRITES_AT_RISK ->
                " " + forceAdvice(view) + standbyAdvice(ranking).orElse("");
            case NO_ELIGIBLE_REPLICA ->
                view.data().isForeign(view.primary())
                        ? DataMessages.adviceForForeignPrimary(view)
                        : view.anyReplica(ObservedNode::isBlocked)
                                ? " A blocked replica is promoted as soon as it answers."
                                : " Start " + view.primary().name() + " again."
                                        + joiningAdvice(ranking)
                                                .or(() -> standbyAdvice(ranking))
                                                .orElseGet(() -> lastResort(view));
            default -> "";
        };
    }

    /** Returns what a shard waits for, for the sake of its confirmed writes, and what a forced failover would give up. */
    public static String forceAdvice(ShardView view) {
        String awaited =
                SavedWrites.awaited(view).stream().map(ObservedNode::name).collect(Collectors.joining(" and "));
        String force = "`slotkeeper failover " + view.shard().id()
                + " --force` continues with the newest data that is present, and gives up ";
        return awaited.isEmpty()
                ? "No node that may have more is missing, so waiting brings nothing back. " + force
                        + "the confirmed writes, if any, that reached no disk. With `unclean-recovery`, that is automatic."
                : "The shard waits for " + awaited + ". " + force
                        + "the confirmed writes, if any, that are only there.";
    }

    private static String stoppedPrimaryAdvice(ShardView view) {
        return " If the primary has stopped, run `slotkeeper failover "
                + view.shard().id() + " --force`.";
    }

    /** Only the primary's agent can acknowledge a joining replica, so waiting does not help while that agent is lost. */
    private static Optional<String> joiningAdvice(ReplicaRanking ranking) {
        ShardView view = ranking.view();
        return view.primary().agentLost()
                        && view.anyReplica(replica -> ranking.exclusion(replica).equals(Optional.of(Exclusion.JOINING)))
                ? Optional.of(stoppedPrimaryAdvice(view))
                : Optional.empty();
    }

    private static Optional<String> standbyAdvice(ReplicaRanking ranking) {
        return ranking.view().replicas().stream()
                .filter(replica -> ranking.exclusion(replica).equals(Optional.of(Exclusion.STANDBY)))
                .findFirst()
                .map(standby -> " To promote the standby instead, run `slotkeeper failover "
                        + ranking.view().shard().id() + " --to "
                        + standby.node().agent() + " --force`.");
    }

    /** Returns the advice for permanent data loss if all replicas are silent or down. Only the operator can know whether
     * the data will come back.
     */
    private static String lastResort(ShardView view) {
        boolean noReplicaLeft = !view.anyReplica(replica -> replica.agentAlive() && !replica.isDown());
        return noReplicaLeft && !view.shard().slots().isEmpty() ? " " + DataLossAdvice.of(view) : "";
    }

    private static String describeReplicas(ReplicaRanking ranking) {
        return ranking.view().replicas().stream()
                .map(r -> r.name() + ": " + ranking.describeExclusion(r).orElse("eligible"))
                .collect(Collectors.joining(", "));
    }
}
