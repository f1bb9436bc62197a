package io.slotkeeper.core.failover;

import io.slotkeeper.core.analysis.AnalysisCode;
import io.slotkeeper.core.analysis.Checkpoint;
import io.slotkeeper.core.analysis.DataComparison;
import io.slotkeeper.core.analysis.Finding;
import io.slotkeeper.core.analysis.ObservedNode;
import io.slotkeeper.core.analysis.ShardAnalyzer;
import io.slotkeeper.core.analysis.ShardConditions;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.analysis.VersionSkew;
import io.slotkeeper.core.context.EventDeduplicator;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.decide.Decision;
import io.slotkeeper.core.decide.Exclusion;
import io.slotkeeper.core.decide.FailoverPlanner;
import io.slotkeeper.core.decide.GuardContext;
import io.slotkeeper.core.decide.LossEstimate;
import io.slotkeeper.core.decide.ReplicaRanking;
import io.slotkeeper.core.decide.SkipReason;
import io.slotkeeper.core.driver.ShardDriver;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.record.ClusterState;
import io.slotkeeper.core.record.ElectionAborted;
import io.slotkeeper.core.record.ElectionKind;
import io.slotkeeper.core.record.PrimaryActivated;
import io.slotkeeper.core.record.ProposalSubject;
import io.slotkeeper.core.record.SlotMapRecord;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Analyses each shard and decides whether to fail it over. Also handles a primary that was replaced or demoted without
 * an election. {@link Promotions} carries out the decisions.
 */
public final class Failovers {

    private final LoopContext context;
    private final Promotions promotions;
    private final Leases leases;
    private final ShardDrivers drivers;
    private final PrimaryProbes primaryProbes;
    private final FailoverPlanner planner;
    private final EventDeduplicator events;
    private final FreshReports freshReports;
    private final Map<String, Long> lastFailoverNanos = new HashMap<>();
    private final Map<String, Long> noPrimarySince = new HashMap<>();
    private final Map<String, Long> replacedSince = new HashMap<>();
    private final FailoverBackoff backoff;
    private final BlockedReplicas blockedReplicas;

    public Failovers(LoopContext context, Promotions promotions, Leases leases) {
        this.context = context;
        this.leases = leases;
        this.drivers = new ShardDrivers(context);
        this.primaryProbes = new PrimaryProbes(context);
        this.promotions = promotions;
        this.planner = new FailoverPlanner(context.options().failover());
        this.events = new EventDeduplicator(context);
        this.freshReports = new FreshReports(context, this::reconcile);
        this.backoff = new FailoverBackoff(context);
        this.blockedReplicas = new BlockedReplicas(context);
    }

    public void reconcile(Shard shard) {
        ShardView view = context.view(shard);
        List<Finding> findings = ShardAnalyzer.analyze(view);
        events.update(shard.id(), findings, shard.state() == ShardState.ACTIVE);
        primaryProbes.reconcile(view);
        if (!context.isManaging(shard)) {
            events.onObservedDecision(shard.id(), decide(view, findings));
            return;
        }
        blockedReplicas.reconcile(view, findings);
        if (shard.state() != ShardState.ACTIVE || context.isProposing(ProposalSubject.shard(shard.id()))) {
            return;
        }
        ShardDriver driver = drivers.of(shard);
        Optional<ObservedNode> successor = driver.unelectedPrimary(view);
        if (successor.isPresent()) {
            if (checkBothReportedAgain(view.primary(), successor.get())) {
                onUnelectedPrimary(view, successor.get());
            }
            return;
        }
        replacedSince.remove(shard.id());
        if (driver.hasNoPrimary(view)) {
            reinstate(view);
            return;
        }
        noPrimarySince.remove(shard.id());
        Decision decision = decide(view, findings);
        if (decision instanceof Decision.Promote promote) {
            if (!backoff.isBackingOff(shard) && promotions.mayElect(shard.id())) {
                promote(view, promote);
            }
        } else if (decision instanceof Decision.Skip skip
                && (skip.reason() == SkipReason.NO_ELIGIBLE_REPLICA
                        || skip.reason() == SkipReason.CONFIRMED_WRITES_AT_RISK)) {
            if (!freshReports.requestAndCheckPending(
                    shard.id(), FreshReports.Reason.NO_CANDIDATE, () -> reportingReplicas(view))) {
                events.onDecision(shard.id(), decision);
            }
        } else {
            freshReports.clear(shard.id());
            events.onDecision(shard.id(), decision);
        }
    }

    /**
     * Returns the decision for a shard. The guards need data from all shards, so that data is gathered only if a
     * finding calls for a promotion.
     */
    private Decision decide(ShardView view, List<Finding> findings) {
        return FailoverPlanner.anyCallsForPromotion(findings)
                ? planner.decide(view, findings, guards(view.shard()))
                : new Decision.NoAction();
    }

    /**
     * Decides whether to accept a node that has become the primary without an election, or to promote the old primary
     * again.
     *
     * <p>A node that the operator promoted manually has the current data. But a former primary can also win by gossip
     * alone, if it comes back while its successor has no newer claim. All nodes would then sync its outdated data: what
     * it loaded at its start or, if it never stopped, what it held when it was fenced.
     */
    private void onUnelectedPrimary(ShardView view, ObservedNode successor) {
        if (view.checkpoint()
                .filter(checkpoint -> !wasRunningReplica(checkpoint, successor))
                .isPresent()) {
            electWithConfirmedWrites(view);
            return;
        }
        if (!view.primary().isUpAs(NodeRole.REPLICA)) {
            acceptSuccessor(view, successor);
            return;
        }
        DataComparison comparison = successor
                        .reportedState()
                        .filter(ReportedNodeState::isUnverified)
                        .isPresent()
                ? DataComparison.of(successor, view.primary())
                : DataComparison.ofWinner(successor, view.primary());
        if (comparison == DataComparison.LESS
                || (comparison == DataComparison.ALL && DataComparison.isAtLeastAsCurrent(view.primary(), successor))) {
            if (view.shard().isStandalone() && backoff.isBackingOff(view.shard())) {
                // Waiting is safe in a group, where no gossip makes the other nodes follow the successor.
                return;
            }
            elect(
                    view,
                    view.primary(),
                    view.primary().name() + " was demoted to a replica of " + successor.name()
                            + ", which may lack some of its data. The demoted primary is promoted again.");
        } else if (comparison != DataComparison.AWAITED) {
            acceptSuccessor(view, successor);
        }
    }

    /**
     * Elects a primary for a shard that has none. Waits one silence timeout first, so that all nodes have reported: the
     * operator may have promoted one of them manually.
     */
    private void reinstate(ShardView view) {
        String shard = view.shard().id();
        long since = noPrimarySince.computeIfAbsent(shard, id -> context.now().nanos());
        if (context.now().millisSince(since) <= context.options().detection().silenceAfterMillis()) {
            return;
        }
        if (view.checkpoint().isPresent()) {
            electWithConfirmedWrites(view);
            return;
        }
        ObservedNode candidate = chooseByData(view);
        if (!drivers.of(view.shard()).canTakeOver(candidate)) {
            askOperator(view, candidate);
        } else if (!backoff.isBackingOff(view.shard())) {
            reinstate(view, candidate);
        }
    }

    /** Such a node becomes a primary only if the operator promotes it. */
    private static boolean wasRunningReplica(Checkpoint checkpoint, ObservedNode node) {
        return checkpoint
                .processOf(node.id())
                .filter(process -> process.isProcessOf(node))
                .isPresent();
    }

    /** Elects a node that provably has all confirmed writes, after the primary has lost its role without an election. */
    private void electWithConfirmedWrites(ShardView view) {
        Map<NodeId, Exclusion> excluded = context.notPromotableAutomatically(view);
        Optional<ObservedNode> candidate = view.primary().isUpWithState() && !view.hasPrimaryRestarted()
                ? Optional.of(view.primary())
                : view.replicas().stream()
                        .filter(replica -> replica.isUpAs(NodeRole.REPLICA) && !excluded.containsKey(replica.id()))
                        .max(Comparator.comparingLong(ObservedNode::offset));
        if (candidate.isEmpty()) {
            String problem = ShardNames.capitalized(view.shard())
                    + " has no primary, and no node is known to have all confirmed writes.";
            events.onDecision(
                    view.shard().id(),
                    new Decision.Skip(
                            new Finding(AnalysisCode.WRONG_PRIMARY, problem),
                            SkipReason.CONFIRMED_WRITES_AT_RISK,
                            problem + " " + FailoverPlanner.forceAdvice(view)));
        } else if (!backoff.isBackingOff(view.shard())) {
            reinstate(view, candidate.get());
        }
    }

    private void askOperator(ShardView view, ObservedNode candidate) {
        String shard = view.shard().id();
        String problem = "Shard " + shard + " has no primary, and " + candidate.name()
                + " cannot be promoted because it is a replica of no node.";
        String remedy = " `slotkeeper failover " + shard
                + "` promotes another node; writes that the promoted node has not received are lost.";
        Finding finding = new Finding(AnalysisCode.WRONG_PRIMARY, problem);
        events.onDecision(shard, new Decision.Skip(finding, SkipReason.NO_ELIGIBLE_REPLICA, problem + remedy));
    }

    private void reinstate(ShardView view, ObservedNode candidate) {
        String text = view.primary().name() + " was demoted, and " + ShardNames.of(view.shard()) + " has no primary. "
                + (candidate.equals(view.primary())
                        ? "The demoted primary is promoted again."
                        : candidate.name() + " still has data and is promoted.");
        elect(view, candidate, text);
    }

    /**
     * Returns the node to promote: the demoted primary, unless a replica has data that the primary has lost. In that
     * case, returns the replica with the most keys.
     */
    private static ObservedNode chooseByData(ShardView view) {
        return view.replicas().stream()
                .filter(replica -> replica.isUpAs(NodeRole.REPLICA) && keysOf(replica) > 0)
                .filter(replica -> keysOf(view.primary()) == 0
                        || (view.isPrimaryUnverified()
                                && DataComparison.of(view.primary(), replica) == DataComparison.LESS))
                .max(Comparator.comparingLong(Failovers::keysOf))
                .orElse(view.primary());
    }

    private static long keysOf(ObservedNode node) {
        return node.reportedState().map(ReportedNodeState::keys).orElse(0L);
    }

    /**
     * Proposes the election for a demoted primary's shard. The data loss is unknown (-1), unless the demoted primary
     * itself is elected and has not restarted.
     */
    private void elect(ShardView view, ObservedNode candidate, String text) {
        long loss = candidate.equals(view.primary()) && !view.isPrimaryUnverified() ? 0 : -1;
        promotions.elect(
                promotions.record(
                        view.shard(),
                        candidate,
                        ElectionKind.FAILOVER,
                        "PRIMARY_DEMOTED",
                        loss,
                        loss == 0 ? text : text + " " + LossEstimate.summary(loss)),
                PromotionTimes.now(context.now(), candidate));
    }

    /**
     * Returns whether both nodes have sent a report since the role change was first noticed, and records that time on
     * the first call. Earlier reports may predate the election of the current primary. For example, a new leader's last
     * report of a primary that was cut off may still show it as a replica.
     */
    private boolean checkBothReportedAgain(ObservedNode primary, ObservedNode successor) {
        String shard =
                context.state().map().shardOf(primary.id()).map(Shard::id).orElseThrow();
        long since = replacedSince.computeIfAbsent(shard, id -> context.now().nanos());
        return Stream.of(primary, successor).allMatch(node -> context.sessionOf(node.node())
                .filter(session -> session.receivedNanos() - since > 0)
                .isPresent());
    }

    /**
     * Updates the slot map to a promotion that has already happened. Undoing the promotion would lose the writes that
     * the new primary has accepted.
     */
    private void acceptSuccessor(ShardView view, ObservedNode successor) {
        String text = successor.name() + " became the primary of " + ShardNames.of(view.shard())
                + " without an election, and " + view.primary().name()
                + " " + drivers.of(view.shard()).describeReplacedPrimary(view)
                + (view.primary().isUp()
                                && successor
                                        .reportedState()
                                        .filter(ReportedNodeState::isUnverified)
                                        .isPresent()
                        ? " The new primary started from the data on its disk, so writes that only the old primary holds may be lost."
                        : "");
        PromotionTimes times = PromotionTimes.now(context.now(), successor);
        promotions.elect(
                promotions.record(view.shard(), successor, ElectionKind.FAILOVER, "PRIMARY_REPLACED", -1, text), times);
    }

    private void promote(ShardView view, Decision.Promote decision) {
        if (freshReports.requestAndCheckPending(
                view.shard().id(), FreshReports.Reason.SEVERAL_CANDIDATES, () -> competingCandidates(view))) {
            return;
        }
        freshReports.clear(view.shard().id());
        String text = decision.finding().text() + " " + decision.candidate().name() + " takes over "
                + ShardNames.of(view.shard()) + ". " + LossEstimate.summary(decision.estimatedLossBytes())
                + VersionSkew.warning(view, decision.candidate());
        ObservedNode primary = view.primary();
        String downRunId = primary.isDown() ? primary.runId() : "";
        PromotionTimes times = new PromotionTimes(
                detectMicros(primary),
                context.now().nanos(),
                downRunId,
                decision.candidate().runId());
        promotions.elect(
                promotions.record(
                        view.shard(),
                        decision.candidate(),
                        ElectionKind.FAILOVER,
                        decision.finding().code().name(),
                        decision.estimatedLossBytes(),
                        text),
                times);
    }

    private static List<ObservedNode> reportingReplicas(ShardView view) {
        return view.replicas().stream()
                .filter(replica -> replica.agentAlive() && !replica.isReplacedAtAddress())
                .toList();
    }

    /** Returns the eligible replicas if there are at least two; otherwise an empty list. */
    private List<ObservedNode> competingCandidates(ShardView view) {
        List<ObservedNode> candidates =
                view.replicas().size() < 2 ? List.of() : ranking(view).eligible();
        return candidates.size() < 2 ? List.of() : candidates;
    }

    private ReplicaRanking ranking(ShardView view) {
        GuardContext guards = guards(view.shard());
        return new ReplicaRanking(
                view,
                context.options().failover().maxLagBytes(),
                guards.primariesByZone(),
                guards.excluded(),
                false,
                context.options().failover().preferredZone());
    }

    private long detectMicros(ObservedNode primary) {
        long atAgent = primary.report().map(AgentReport::downMicros).orElse(0L);
        long sinceReceived = context.sessionOf(primary.node())
                .map(session -> context.now().microsSince(session.receivedNanos()))
                .orElse(0L);
        return atAgent + sinceReceived;
    }

    private GuardContext guards(Shard shard) {
        Long last = lastFailoverNanos.get(shard.id());
        OptionalLong since = last == null
                ? OptionalLong.empty()
                : OptionalLong.of(context.now().millisSince(last));
        Map<String, Integer> primariesByZone = context.state().map().shards().stream()
                .filter(other -> !other.id().equals(shard.id()))
                .collect(Collectors.toMap(s -> s.primary().zone(), s -> 1, Integer::sum));
        return new GuardContext(
                since,
                new GuardContext.Leader(
                        context.view(shard).primary().agentAlive() ? 0 : silentHosts(),
                        context.lagMillis(),
                        leases.isLeadershipFresh()),
                leases.leftMillis(shard.primary()),
                primariesByZone,
                excluded(shard),
                context.state().maintenance().isPaused(shard.id()));
    }

    private Map<NodeId, Exclusion> excluded(Shard shard) {
        Map<NodeId, Exclusion> excluded = new HashMap<>(context.cutOffReplicas(shard));
        ShardView view = context.view(shard);
        view.replicas().stream()
                .filter(replica -> ShardConditions.mustWaitForFormerPrimary(view, replica))
                .forEach(replica -> excluded.put(replica.id(), Exclusion.FORMER_HOLDS_MORE));
        promotions.failedRecently().forEach(node -> excluded.put(node, Exclusion.FAILED_RECENTLY));
        excluded.putAll(context.notPromotableAutomatically(view));
        if (ShardConditions.restartedEmpty(view)
                && !view.anyReplica(other -> other.isUp() && !excluded.containsKey(other.id()))) {
            // Retry at once: only an election fences the restarted primary, and any writes that it accepts until then
            // are lost.
            excluded.values().removeIf(Exclusion.FAILED_RECENTLY::equals);
        }
        return excluded;
    }

    /** Returns the share of hosts on which all agents are lost. Only the guards for a silent primary use this value. */
    private double silentHosts() {
        Map<String, Boolean> silent = context.state().map().shards().stream()
                .flatMap(Shard::nodes)
                .map(context::observed)
                .collect(Collectors.toMap(s -> s.node().host(), ObservedNode::agentLost, Boolean::logicalAnd));
        long count = silent.values().stream().filter(Boolean::booleanValue).count();
        return silent.isEmpty() ? 0 : (double) count / silent.size();
    }

    /**
     * Updates the failover times and the backoff after a record is applied.
     *
     * @param before the state before the record, which still contains the election that the record ends
     */
    public void onApplied(SlotMapRecord record, ClusterState before) {
        if (record instanceof PrimaryActivated activated && before.isFailover(activated.shard(), activated.epoch())) {
            lastFailoverNanos.put(activated.shard(), context.now().nanos());
        }
        backoff.onApplied(record, before);
        context.state().map().shards().stream()
                .filter(shard -> abortsElectionOf(record, shard))
                .forEach(this::reconcile);
    }

    /**
     * Returns whether the record aborts an election of the shard. The next election must then start at once, not at the
     * next heartbeat.
     */
    private static boolean abortsElectionOf(SlotMapRecord record, Shard shard) {
        return record instanceof ElectionAborted aborted && aborted.shard().equals(shard.id());
    }
}
