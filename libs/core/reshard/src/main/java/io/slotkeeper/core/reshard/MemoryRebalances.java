package io.slotkeeper.core.reshard;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.migrate.PlanEstimator;
import io.slotkeeper.core.migrate.ShardMeasurement;
import io.slotkeeper.core.observation.NotManaging;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.plan.MemoryBalance;
import io.slotkeeper.core.plan.MemoryPlanner;
import io.slotkeeper.core.plan.Ownership;
import io.slotkeeper.core.plan.Placement;
import io.slotkeeper.core.plan.PlanRefusedException;
import io.slotkeeper.core.plan.ShardWeights;
import io.slotkeeper.core.plan.Spread;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.RefusedException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Handles requests for a rebalance by memory: measures all shards in parallel, and plans from the result. Such a
 * request is never queued, because an earlier operation would invalidate the measurement.
 */
final class MemoryRebalances {

    private static final int MAX_NAMED_SLOTS = 5;

    private final LoopContext context;
    private final PlanEstimator estimator;

    MemoryRebalances(LoopContext context, PlanEstimator estimator) {
        this.context = context;
        this.estimator = estimator;
    }

    /**
     * Answers a dry run or a refused request. For any other request, it passes on the plan.
     *
     * @param starter commits the plan and answers the request
     */
    void start(long requestId, OperationRequest.Start start, Consumer<OperationPlan> starter) {
        refuseOnFailure(requestId, () -> {
            checkIdle();
            ShardWeights weights = MemoryPlanner.weights(context.state().map(), start.weights());
            Ownership owners = Ownership.of(context.state().map());
            List<Shard> shards = context.state().map().shards().stream()
                    .filter(shard -> !shard.slots().isEmpty() || weights.of(shard.id()) > 0)
                    .toList();
            Map<String, ShardMeasurement> results = new TreeMap<>();
            shards.forEach(shard -> estimator.measure(shard, result -> {
                results.put(shard.id(), result);
                if (results.size() == shards.size()) {
                    refuseOnFailure(requestId, () -> {
                        checkUsable(results, owners);
                        plan(requestId, start, new MeasuredCluster(results, start.settings()), starter);
                    });
                }
            }));
        });
    }

    private void refuseOnFailure(long requestId, Runnable step) {
        try {
            step.run();
        } catch (PlanRefusedException refused) {
            context.refuse(requestId, RefusalCode.valueOf(refused.refusal().name()), refused.getMessage());
        } catch (RefusedException refused) {
            context.refuse(requestId, refused.code(), refused.getMessage());
        }
    }

    private void checkIdle() {
        if (!context.isManaging()) {
            throw new RefusedException(RefusalCode.NOT_IN_CHARGE, NotManaging.refusal(context, "run operations"));
        }
        Optional<Operation> live = context.state().operations().all().stream()
                .filter(Operation::isLive)
                .findFirst();
        if (live.isPresent()) {
            throw new RefusedException(
                    RefusalCode.OPERATION_IN_PROGRESS,
                    "a rebalance by memory cannot be queued behind operation "
                            + live.get().id() + "; wait for it to end or abort it, then try again");
        }
    }

    private void checkUsable(Map<String, ShardMeasurement> results, Ownership measuredOwners) {
        checkIdle();
        if (!measuredOwners.equals(Ownership.of(context.state().map()))) {
            throw new RefusedException(
                    RefusalCode.MEMORY_NOT_MEASURED, "slots or shards changed during the measurement; try again");
        }
        results.forEach((shard, result) -> result.failure().ifPresent(reason -> {
            throw new RefusedException(
                    RefusalCode.MEMORY_NOT_MEASURED,
                    "the slots of shard " + shard + " could not be measured: " + reason);
        }));
    }

    private void plan(
            long requestId, OperationRequest.Start start, MeasuredCluster measured, Consumer<OperationPlan> starter) {
        MemoryPlanner.Plan planned = measured.plan(
                Ownership.of(context.state().map()),
                MemoryPlanner.weights(context.state().map(), start.weights()));
        MemoryBalance balance = planned.balance();
        int slots = planned.moves().slots();
        OperationPlan plan = OperationPlan.spreading(
                start.kind(),
                "",
                "rebalance by memory, moving " + slots + (slots == 1 ? " slot" : " slots") + ".",
                planned.moves().moves(),
                new Spread(Placement.BALANCED, start.weights()));
        if (start.dryRun()) {
            estimator.estimate(
                    plan,
                    start.settings(),
                    estimates -> context.emit(new Effect.Answer(requestId, measured.dryRun(plan, balance, estimates))));
        } else if (plan.isEmpty()) {
            context.refuse(requestId, RefusalCode.NOTHING_TO_DO, nothingToDo(balance));
        } else {
            starter.accept(plan);
        }
    }

    private static String nothingToDo(MemoryBalance balance) {
        StringBuilder text = new StringBuilder("moving slots would not balance the memory any further");
        balance.oversizedSlots().stream()
                .limit(MAX_NAMED_SLOTS)
                .forEach(slot -> text.append("; slot " + slot.slot() + " of shard " + slot.shard()
                        + " is too large to help (" + slot.bytes() + " bytes)"));
        balance.shards().stream()
                .filter(MemoryBalance.ShardChange::limitedByMaxmemory)
                .forEach(shard -> text.append("; shard " + shard.shard() + " is limited by its maxmemory"));
        return text.toString();
    }
}
