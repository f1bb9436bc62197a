package io.slotkeeper.core.failover;

import io.slotkeeper.core.candidate.Decision;
import io.slotkeeper.core.candidate.Exclusion;
import io.slotkeeper.core.candidate.FailoverPlanner;
import io.slotkeeper.core.candidate.GuardContext;
import io.slotkeeper.core.candidate.LossEstimate;
import io.slotkeeper.core.candidate.ReplicaRanking;
import io.slotkeeper.core.candidate.SkipReason;
import io.slotkeeper.core.diagnosis.Finding;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardAnalyzer;
import io.slotkeeper.core.diagnosis.ShardConditions;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.diagnosis.VersionSkew;
import io.slotkeeper.core.diagnosis.WriteStop;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.EventDeduplicator;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.observation.ClusterScan;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.TimerStatus;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.ElectionAborted;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.PrimaryActivated;
import io.slotkeeper.core.raftlog.ProposalSubject;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Analyses each shard and decides whether to fail it over. {@link Promotions} carries out the decisions.
 */
public final class Failovers {

    private final LoopContext context;
    private final Promotions promotions;
    private final Leases leases;
    private final RoleChanges roleChanges;
    private final PrimaryProbes primaryProbes;
    private final CrossCheckProbes crossCheckProbes;
    private final FailoverPlanner planner;
    private final EventDeduplicator events;
    private final FreshReports freshReports;
    private final ClusterScan<Double> silentHosts;
    private final Map<String, Long> lastFailoverNanos = new HashMap<>();

    private final FailoverBackoff backoff;
    private final BlockedReplicas blockedReplicas;
    private final BusyPrimaries busyPrimaries;
    private final RestartRecovery restartRecovery;
    private final LastResort lastResort;

    public Failovers(LoopContext context, Promotions promotions, Leases leases) {
        this.context = context;
        this.leases = leases;

        this.primaryProbes = new PrimaryProbes(context);
        this.crossCheckProbes = new CrossCheckProbes(context);
        this.promotions = promotions;
        this.planner = new FailoverPlanner(context.options().failover());
        this.events = new EventDeduplicator(context);
        this.freshReports = new FreshReports(context, this::reconcile);
        this.silentHosts = new ClusterScan<>(context, this::countSilentHosts);
        this.backoff = new FailoverBackoff(context);
        this.roleChanges = new RoleChanges(context, promotions, events, backoff);
        this.blockedReplicas = new BlockedReplicas(context);
        this.busyPrimaries = new BusyPrimaries(context);
        this.restartRecovery = new RestartRecovery(context);
        this.lastResort = new LastResort(context, promotions);
    }

    public void reconcile(Shard shard) {
        primaryProbes.reconcile(context.view(shard));
        ShardView view = context.view(shard);
        List<Finding> findings = ShardAnalyzer.analyze(view);
        events.update(shard.id(), findings, shard.state() == ShardState.ACTIVE);
        crossCheckProbes.reconcile(view);
        if (!context.isManaging(shard)) {
            events.onObservedDecision(shard.id(), decide(view, findings));
            return;
        }
        blockedReplicas.reconcile(view, findings);
        if (shard.state() != ShardState.ACTIVE || context.isProposing(ProposalSubject.shard(shard.id()))) {
            return;
        }
        if (!roleChanges.handle(view)) {
            act(view, busyPrimaries.review(view, decide(view, findings)));
        }
        if (context.options().policies().disposableData().includes(shard.id())
                && !context.isProposing(ProposalSubject.shard(shard.id()))) {
            lastResort.reconcile(view, decide(view, findings));
        }
    }

    private void act(ShardView view, Decision decision) {
        Shard shard = view.shard();
        if (restartRecovery.reconcile(
                view, decision instanceof Decision.Skip skip && skip.reason() == SkipReason.CONFIRMED_WRITES_AT_RISK)) {
            return;
        }
        if (decision instanceof Decision.Promote promote) {
            if (!backoff.isBackingOff(shard)) {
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

        PromotionTimes times = new PromotionTimes(
                detectMicros(primary),
                context.now().nanos(),
                WriteStop.ofExit(primary),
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
        return new GuardContext(
                since,
                new GuardContext.Leader(
                        context.view(shard).primary().agentAlive() ? 0 : silentHosts.get(),
                        context.lagMillis(),
                        leases.isLeadershipFresh()),
                lease(context.view(shard)),
                shard.replicas().size() < 2 ? Map.of() : primariesByZone(shard),
                excluded(shard),
                context.state().maintenance().isPaused(shard.id()));
    }

    /** A shard without a candidate reports that instead of a missing timer. */
    private GuardContext.Lease lease(ShardView view) {
        if (view.primary().agentAlive()) {
            return GuardContext.Lease.RUNNING;
        }
        List<TimerStatus> timers = context.eligibility()
                .timerHolders(view)
                .flatMap(holder -> holder.timer().stream())
                .toList();
        if (timers.stream().anyMatch(TimerStatus::expired)) {
            return GuardContext.Lease.OVER;
        }
        if (!leases.isExpired(view.shard().primary())) {
            return GuardContext.Lease.RUNNING;
        }
        boolean hasCandidate = view.anyReplica(replica -> replica.isUp()
                && !context.eligibility().isStandby(replica)
                && !view.data().isForeign(replica));
        return context.eligibility().canStopWithoutAgent(view) || !hasCandidate
                ? GuardContext.Lease.OVER
                : GuardContext.Lease.WITHOUT_TIMER;
    }

    /** Counts the primaries of all other shards, which only breaks a tie between candidates. */
    private Map<String, Integer> primariesByZone(Shard shard) {
        return context.state().map().shards().stream()
                .filter(other -> !other.id().equals(shard.id()))
                .collect(Collectors.toMap(s -> s.primary().zone(), s -> 1, Integer::sum));
    }

    private Map<NodeId, Exclusion> excluded(Shard shard) {
        Map<NodeId, Exclusion> excluded = new HashMap<>();
        ShardView view = context.view(shard);
        view.replicas().stream()
                .filter(view.data()::isStale)
                .forEach(replica -> excluded.put(replica.id(), Exclusion.STALE));
        view.replicas().stream()
                .filter(replica -> ShardConditions.mustWaitForFormerPrimary(view, replica))
                .forEach(replica -> excluded.put(replica.id(), Exclusion.FORMER_HOLDS_MORE));
        promotions.failedRecently().forEach(node -> excluded.put(node, Exclusion.FAILED_RECENTLY));
        excluded.putAll(context.eligibility().notPromotableAutomatically(view));
        if (ShardConditions.primaryLacksData(view)
                && !view.anyReplica(other -> other.isUp() && !excluded.containsKey(other.id()))) {
            // Retry at once: only an election fences the restarted primary, and any writes that it accepts until then
            // are lost.
            excluded.values().removeIf(Exclusion.FAILED_RECENTLY::equals);
        }
        return excluded;
    }

    /**
     * Returns the share of hosts on which all agents are lost. It only selects the reason that is reported while a
     * silent primary's lease lasts. Every shard asks for it when the leader has lost contact with all agents.
     */
    private double countSilentHosts() {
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
        if (record instanceof ElectionAborted aborted) {
            // The next election must start at once, not at the next heartbeat.
            context.state().map().shard(aborted.shard()).ifPresent(this::reconcile);
        }
    }

    /**
     * Requests fresh reports from a shard's replicas before a failover decision, because their last reports may be one
     * heartbeat old. If there are several candidates, the one with the highest offset loses the least data. If there seems
     * to be no candidate, a replica may have just completed its full sync.
     */
    private static final class FreshReports {

        /** The maximum time to wait for the reports. */
        private static final long MAX_WAIT_MILLIS = 20;

        private final LoopContext context;
        private final Consumer<Shard> onReply;
        private final Map<String, Round> rounds = new HashMap<>();

        /** Why the reports are needed. The replicas are asked once for each reason. */
        enum Reason {
            SEVERAL_CANDIDATES,
            NO_CANDIDATE
        }

        private record Round(Reason reason, long sinceNanos, Set<NodeId> pending) {}

        /**
         * Creates an instance with no pending requests.
         *
         * @param onReply called after each reply, with the current state of the shard
         */
        FreshReports(LoopContext context, Consumer<Shard> onReply) {
            this.context = context;
            this.onReply = onReply;
        }

        /** Requests the reports unless that was already done, and returns whether the decision must still wait for them. */
        boolean requestAndCheckPending(String shard, Reason reason, Supplier<List<ObservedNode>> replicas) {
            Round round = rounds.get(shard);
            if (round == null || round.reason != reason) {
                round = request(shard, reason, replicas.get());
            }
            return !round.pending.isEmpty() && context.now().millisSince(round.sinceNanos) < MAX_WAIT_MILLIS;
        }

        private Round request(String shard, Reason reason, List<ObservedNode> replicas) {
            Round round = new Round(reason, context.now().nanos(), new HashSet<>());
            replicas.forEach(replica -> round.pending.add(replica.id()));
            rounds.put(shard, round);
            for (ObservedNode replica : replicas) {
                context.ask(replica.node(), new AgentCommand.Report(), MAX_WAIT_MILLIS, outcome -> {
                    round.pending.remove(replica.id());
                    context.state().map().shard(shard).ifPresent(onReply);
                });
            }
            if (!replicas.isEmpty()) {
                context.emit(new Effect.WakeUp(MAX_WAIT_MILLIS));
            }
            return round;
        }

        /** Clears the shard's requests, because the decision is made or no longer needed. */
        void clear(String shard) {
            rounds.remove(shard);
        }
    }
}
