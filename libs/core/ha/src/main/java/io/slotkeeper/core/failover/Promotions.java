package io.slotkeeper.core.failover;

import io.slotkeeper.core.candidate.LossEstimate;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.VersionSkew;
import io.slotkeeper.core.diagnosis.WriteStop;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.Effect.ReportEvent.Level;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.raftlog.ApplyOutcome;
import io.slotkeeper.core.raftlog.Election;
import io.slotkeeper.core.raftlog.ElectionAborted;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.PrimaryActivated;
import io.slotkeeper.core.raftlog.PrimaryElected;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.replication.DataSets;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.PromotionResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Manages this leader's elections: proposes them, carries out the committed ones, and answers the requests that started
 * them.
 */
public final class Promotions {

    private static final long FAILED_RECENTLY_MILLIS = 3000;
    /** How long a promotion may exceed its timeout before its request is answered with {@code OUTCOME_UNKNOWN}. */
    static final long ANSWER_MARGIN_MILLIS = 4000;
    /**
     * The longest time for which Redis keeps rejecting writes after a node has rejoined the majority of the cluster.
     */
    private static final long MAX_REJOIN_MILLIS = 5500;

    private final LoopContext context;
    private final Leases leases;
    private final ShardDrivers drivers;
    private final RequestChecks checks;
    private final DataConflictResolver conflicts;
    private final RestartOverride restartOverride;
    private final ServingWaits servingWaits;
    private final Map<String, PromotionRun> runs = new HashMap<>();
    /** Completed promotions whose request is not answered yet, because the new primary does not serve clients yet. */
    private final Map<String, PromotionRun> rejoining = new HashMap<>();

    private final Map<String, Origin> origins = new HashMap<>();
    private final Map<Node, Failure> failures = new HashMap<>();

    /** A failed promotion. It counts only against the process that failed, not against a restarted one. */
    private record Failure(String runId, long nanos) {}

    /** The details of an election that are not in the Raft log: who requested it, and when. */
    private record Origin(
            PromotionTimes times, Optional<Consumer<PromotionResult>> requester, long timeoutMillis, String lossText) {
        static Origin ownDecision(PromotionTimes times) {
            return new Origin(times, Optional.empty(), PromotionRequest.DEFAULT_TIMEOUT_MILLIS, "");
        }

        boolean isRequested() {
            return requester.isPresent();
        }

        void answer(PromotionResult result) {
            requester.ifPresent(callback -> callback.accept(result));
        }
    }

    public Promotions(LoopContext context, Leases leases) {
        this.context = context;
        this.leases = leases;
        this.drivers = new ShardDrivers(context);
        this.checks = new RequestChecks(context, drivers);
        this.servingWaits = new ServingWaits(context);
        this.conflicts = new DataConflictResolver(context, drivers, servingWaits);
        this.restartOverride = new RestartOverride(context, servingWaits, this::onRequest);
    }

    /** Proposes an election that the leader has decided on by itself. */
    void elect(PrimaryElected record, PromotionTimes times) {
        propose(record, Origin.ownDecision(times));
    }

    /** Returns why the request would be refused now; empty if it would be accepted. */
    public Optional<Result.Refused> refusal(PromotionRequest request) {
        return checks.check(request).refusal();
    }

    /** Handles a request for a failover or switchover. The callback runs once. */
    public void onRequest(PromotionRequest request, Consumer<PromotionResult> answer) {
        if (restartOverride.handles(request)) {
            restartOverride.onRequest(request, answer);
            return;
        }
        Optional<Shard> decided = checks.shardKeepingPrimary(request);
        if (decided.isPresent()) {
            conflicts.keepPrimary(decided.get(), request, answer);
            return;
        }
        String cause = request.kind() == ElectionKind.SWITCHOVER ? "SWITCHOVER_REQUESTED" : Election.FAILOVER_REQUESTED;
        begin(request, cause, "was requested.", answer);
    }

    /** Starts an automatic switchover. The reason must be a complete sentence. The callback runs once. */
    void switchOver(String shard, Optional<String> to, String cause, String reason, Consumer<PromotionResult> answer) {
        PromotionRequest request =
                new PromotionRequest(ElectionKind.SWITCHOVER, shard, to, PromotionRequest.DEFAULT_TIMEOUT_MILLIS);
        begin(request, cause, "was started automatically. " + reason, answer);
    }

    private void begin(PromotionRequest request, String cause, String reason, Consumer<PromotionResult> answer) {
        RequestChecks.Checked checked = checks.check(request);
        if (checked.refusal().isPresent()) {
            answer.accept(checked.refusal().get());
            return;
        }
        Shard shard = checked.shard().orElseThrow();
        ObservedNode candidate = checked.candidate().orElseThrow();
        String warning = VersionSkew.warning(context.view(shard), candidate);
        String lossText = (request.kind() == ElectionKind.SWITCHOVER
                        ? "No acknowledged write is lost."
                        : LossEstimate.describe(context.view(shard), candidate))
                + checked.givenUp()
                + warning;
        if (request.dryRun()) {
            answer.accept(new PromotionResult.Planned(context.state().map().version(), candidate.node(), lossText));
            return;
        }
        String text = "A " + request.kind().name().toLowerCase(Locale.ROOT) + " of " + ShardNames.of(shard) + " to "
                + candidate.name() + " " + reason
                + (request.kind() == ElectionKind.SWITCHOVER ? warning : " " + lossText);
        long loss = request.kind() == ElectionKind.SWITCHOVER ? 0 : LossEstimate.bytes(context.view(shard), candidate);
        PrimaryElected record = record(
                shard,
                candidate,
                request.kind(),
                checked.givenUp().isEmpty() ? cause : Election.FAILOVER_FORCED,
                loss,
                text);
        propose(
                record,
                new Origin(
                        PromotionTimes.now(context.now(), candidate),
                        Optional.of(answer),
                        request.timeoutMillis(),
                        lossText));
    }

    PrimaryElected record(
            Shard shard, ObservedNode candidate, ElectionKind kind, String cause, long lossBytes, String text) {
        Election election = new Election(
                shard.id(),
                context.state().nextElectionEpoch(shard),
                kind,
                candidate.id(),
                shard.primary().id(),
                cause,
                lossBytes,
                context.now().epochMillis());
        return new PrimaryElected(election, shard.epoch(), text);
    }

    private void propose(PrimaryElected record, Origin origin) {
        if (context.propose(record)) {
            origins.put(key(record.election()), origin);
        } else if (origin.isRequested()) {
            origin.answer(new Result.Refused(
                    RefusalCode.OPERATION_IN_PROGRESS, "another change to the shard is in progress; try again"));
        }
    }

    public void onApplied(SlotMapRecord record, ApplyOutcome outcome) {
        restartOverride.onApplied(record);
        if (record instanceof PrimaryElected elected) {
            if (outcome.rejection().isPresent()) {
                answer(
                        elected.election(),
                        new Result.Refused(
                                RefusalCode.OPERATION_IN_PROGRESS,
                                outcome.rejection().get().text()));
            } else {
                begin(elected);
            }
        } else if (record instanceof PrimaryActivated activated
                && outcome.rejection().isEmpty()) {
            onActivated(activated.shard());
        } else if (record instanceof ElectionAborted aborted
                && outcome.rejection().isEmpty()) {
            onAborted(aborted);
        }
    }

    private void begin(PrimaryElected elected) {
        context.emit(new Effect.ReportEvent(
                Level.INFO, elected.election().shard(), elected.election().cause(), elected.text()));
        PromotionRun run = run(elected.election());
        run.start();
    }

    private PromotionRun run(Election election) {
        Origin origin = origins.getOrDefault(
                key(election),
                Origin.ownDecision(new PromotionTimes(-1, context.now().nanos(), WriteStop.NONE, "")));
        PromotionRun run = election.kind() == ElectionKind.FAILOVER
                ? new FailoverRun(context, drivers, leases, election, origin.times())
                : new SwitchoverRun(context, drivers, leases, election, origin.times(), origin.timeoutMillis());
        runs.put(election.shard(), run);
        return run;
    }

    private void onActivated(String shardId) {
        PromotionRun run = runs.remove(shardId);
        if (run == null) {
            return;
        }
        context.emit(new Effect.Promoted(shardId, run.election.epoch(), run.election.cause(), "promoted", run.stats()));
        if (run.election.kind() == ElectionKind.FAILOVER) {
            context.state()
                    .map()
                    .shard(shardId)
                    .ifPresent(shard -> new DataSets(context).onFailover(shard, run.oldPrimary));
        }
        if (mustDelayAnswer(run)) {
            rejoining.put(shardId, run);
        } else {
            answerPromoted(run);
        }
    }

    private void answerPromoted(PromotionRun run) {
        long tookMicros = context.now().microsSince(run.times.decidedNanos());
        long blocked = run.stats().getOrDefault("blockedMicros", 0L);
        String lossText = Optional.ofNullable(origins.get(key(run.election)))
                .map(Origin::lossText)
                .orElse("");
        answer(
                run.election,
                new PromotionResult.Promoted(
                        context.state().map().version(), run.candidate, tookMicros, blocked, lossText));
    }

    /**
     * Returns whether the answer to a request must wait until the new primary serves clients, because the requester is
     * likely to write next. A node that was long cut off from most primaries keeps rejecting clients for a moment, and
     * reports {@code cluster_state:fail} during that time.
     */
    private boolean mustDelayAnswer(PromotionRun run) {
        Origin origin = origins.get(key(run.election));
        boolean refuses = context.observed(run.candidate).reports(nodeState -> !run.driver.isServing(nodeState));
        return refuses
                && origin != null
                && origin.isRequested()
                && context.now().millisSince(origin.times().decidedNanos()) < MAX_REJOIN_MILLIS;
    }

    private void onAborted(ElectionAborted aborted) {
        PromotionRun run = runs.remove(aborted.shard());
        context.emit(new Effect.ReportEvent(Level.WARNING, aborted.shard(), aborted.code(), aborted.text()));
        if (run != null) {
            run.onAborted();
            if (AbortCode.valueOf(aborted.code()).blamesCandidate()) {
                String runId = context.observed(run.candidate).runId();
                failures.put(run.candidate, new Failure(runId, context.now().nanos()));
            }
            context.emit(new Effect.Promoted(
                    aborted.shard(), aborted.epoch(), run.election.cause(), aborted.code(), run.stats()));
            answer(
                    run.election,
                    new Result.Refused(AbortCode.valueOf(aborted.code()).refusal(), aborted.text()));
        }
    }

    public void onProposalFailed(SlotMapRecord record, String reason) {
        restartOverride.onProposalFailed(record, reason);
        if (record instanceof PrimaryElected elected) {
            answer(
                    elected.election(),
                    new Result.Refused(
                            RefusalCode.OUTCOME_UNKNOWN,
                            "the election may or may not have been committed (" + reason
                                    + "); check `slotkeeper status` before you repeat the request"));
        } else if (record instanceof PrimaryActivated activated && runs.containsKey(activated.shard())) {
            runs.get(activated.shard()).onEndProposalFailed();
        } else if (record instanceof ElectionAborted aborted && runs.containsKey(aborted.shard())) {
            runs.get(aborted.shard()).onEndProposalFailed();
        }
    }

    public void reconcile(Shard shard) {
        servingWaits.reconcile(shard);
        PromotionRun rejoined = rejoining.get(shard.id());
        if (rejoined != null && !mustDelayAnswer(rejoined)) {
            rejoining.remove(shard.id());
            answerPromoted(rejoined);
        }
        PromotionRun run = runs.get(shard.id());
        if (run != null) {
            run.reconcile();
            answerIfOverdue(run);
        }
    }

    private void answerIfOverdue(PromotionRun run) {
        Origin origin = origins.get(key(run.election));
        if (origin != null
                && origin.isRequested()
                && context.now().millisSince(origin.times().decidedNanos())
                        > origin.timeoutMillis() + ANSWER_MARGIN_MILLIS) {
            answer(
                    run.election,
                    new Result.Refused(
                            RefusalCode.OUTCOME_UNKNOWN,
                            "the promotion is still in progress; check `slotkeeper status` before you repeat the request"));
        }
    }

    /** Continues the promotions that were waiting for a confirmation of the leadership. */
    public void onLeadershipConfirmed() {
        List.copyOf(runs.values()).forEach(PromotionRun::onLeadershipConfirmed);
    }

    /** Resumes the elections that the previous leader left open. */
    public void resumeAll() {
        context.state().elections().values().forEach(election -> run(election).resume());
    }

    /**
     * Returns the nodes whose promotion has failed a moment ago, and drops expired failures.
     */
    List<NodeId> failedRecently() {
        failures.entrySet()
                .removeIf(failed -> context.now().millisSince(failed.getValue().nanos()) > FAILED_RECENTLY_MILLIS
                        || !context.observed(failed.getKey())
                                .runId()
                                .equals(failed.getValue().runId()));
        return failures.keySet().stream().map(Node::id).toList();
    }

    private void answer(Election election, PromotionResult result) {
        Origin origin = origins.remove(key(election));
        if (origin != null) {
            origin.answer(result);
        }
    }

    private static String key(Election election) {
        return election.shard() + " " + election.epoch();
    }
}
