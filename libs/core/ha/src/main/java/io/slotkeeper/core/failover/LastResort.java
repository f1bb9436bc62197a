package io.slotkeeper.core.failover;

import io.slotkeeper.core.candidate.Decision;
import io.slotkeeper.core.candidate.SkipReason;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardConditions;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.Effect.ReportEvent.Level;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.PromotionResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets a shard whose data may be lost serve again where it would otherwise wait for a node or for the operator. It makes the forced
 * request that the operator would make, so the same checks apply. It gives up data, but never the fence: a node that only the
 * operator's word could make safe is not promoted. Foreign data is not the shard's to give up or to serve, so the operator decides.
 */
final class LastResort {
    /** Servers that restart together report within this time, and the ordinary rules then keep the newest data. */
    private static final long DELAY_MILLIS = 2000;

    /** The planner gives these reasons only after all guards that protect against a split-brain. */
    private static final Set<SkipReason> ABOUT_DATA = Set.of(
            SkipReason.NO_ELIGIBLE_REPLICA,
            SkipReason.REPLICAS_LAG,
            SkipReason.REPLICA_AWAITED,
            SkipReason.CONFIRMED_WRITES_AT_RISK);

    private final LoopContext context;
    private final Promotions promotions;
    private final ShardDrivers drivers;
    private final Map<String, Long> waitingSince = new HashMap<>();

    LastResort(LoopContext context, Promotions promotions) {
        this.context = context;
        this.promotions = promotions;
        this.drivers = new ShardDrivers(context);
    }

    /** Checks an active, managed shard. */
    void reconcile(ShardView view, Decision decision) {
        String shard = view.shard().id();
        if (!waitsForData(view, decision)) {
            waitingSince.remove(shard);
            return;
        }
        long since = waitingSince.computeIfAbsent(shard, id -> context.now().nanos());
        if (context.now().millisSince(since) >= DELAY_MILLIS) {
            waitingSince.remove(shard);
            targets(view).flatMap(target -> plan(view, target)).findFirst().ifPresent(plan -> run(view, plan));
        }
    }

    private boolean waitsForData(ShardView view, Decision decision) {
        Shard shard = view.shard();
        if (context.state().maintenance().isPaused(shard.id())
                || view.anyNode(ObservedNode::awaitsFirstHeartbeat)
                || view.anyNode(view.data()::isForeign)
                || context.servingRefusal(shard).isEmpty()) {
            return false;
        }
        if (decision instanceof Decision.Skip skip) {
            return ABOUT_DATA.contains(skip.reason());
        }
        return decision instanceof Decision.NoAction
                && (drivers.of(shard).hasNoPrimary(view)
                        || (view.isPrimaryUnverified()
                                && (ShardConditions.fullSyncPostponed(view) || ShardConditions.hasDataConflict(view))));
    }

    /** A request without a name keeps the newest data that is present. Where that is undecided, the primary comes first. */
    private Stream<Optional<String>> targets(ShardView view) {
        return Stream.concat(
                Stream.of(Optional.empty()),
                view.nodes()
                        .filter(node -> node.equals(view.primary())
                                || !context.eligibility().isStandby(node))
                        .map(node -> Optional.of(node.node().agent())));
    }

    private record Plan(PromotionRequest request, PromotionResult.Planned outcome) {}

    private Stream<Plan> plan(ShardView view, Optional<String> target) {
        List<PromotionResult> answers = new ArrayList<>();
        promotions.onRequest(request(view, target, true), answers::add);
        return answers.stream()
                .filter(PromotionResult.Planned.class::isInstance)
                .map(PromotionResult.Planned.class::cast)
                .filter(planned -> view.primary().agentAlive()
                        || (context.eligibility().canStopWithoutAgent(view)
                                && !context.eligibility()
                                        .isOutsidePeerLease(planned.primary().id())))
                .map(planned -> new Plan(request(view, target, false), planned));
    }

    private static PromotionRequest request(ShardView view, Optional<String> target, boolean dryRun) {
        return new PromotionRequest(
                ElectionKind.FAILOVER,
                view.shard().id(),
                target,
                PromotionRequest.DEFAULT_TIMEOUT_MILLIS,
                dryRun,
                Optional.empty(),
                true);
    }

    private void run(ShardView view, Plan plan) {
        context.recordEvent(
                Level.WARNING,
                view.shard().id(),
                "DATA_GIVEN_UP",
                ShardNames.capitalized(view.shard())
                        + " has allow-data-loss, so the leader forces a failover instead of waiting. "
                        + view.nodes().map(node -> holdings(node)).collect(Collectors.joining("; ")) + ". "
                        + plan.outcome().loss());
        // If the shard still waits afterwards, the next attempt follows after the delay.
        promotions.onRequest(plan.request(), answer -> {});
    }

    private static String holdings(ObservedNode node) {
        return node.name() + (node.isUpWithState() ? " has " : " is absent, and had ")
                + node.reportedState().map(state -> Long.toString(state.keys())).orElse("an unknown number of")
                + " keys";
    }
}
