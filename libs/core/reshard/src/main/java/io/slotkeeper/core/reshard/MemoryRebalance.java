package io.slotkeeper.core.reshard;

import io.slotkeeper.core.loop.Responder;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.migrate.PlanEstimator;
import io.slotkeeper.core.migrate.ShardMeasurement;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.observation.NotManaging;
import io.slotkeeper.core.operation.BigKeyPolicy;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.plan.MemoryBalance;
import io.slotkeeper.core.plan.MemoryPlanner;
import io.slotkeeper.core.plan.Ownership;
import io.slotkeeper.core.plan.Placement;
import io.slotkeeper.core.plan.ShardWeights;
import io.slotkeeper.core.plan.SlotSizes;
import io.slotkeeper.core.plan.Spread;
import io.slotkeeper.core.protocol.MeasuringMethod;
import io.slotkeeper.core.protocol.ScanStats;
import io.slotkeeper.core.protocol.SlotUsage;
import io.slotkeeper.core.request.MemoryReport;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.OperationResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.RefusedException;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Handles one request for a rebalance by memory: measures all shards in parallel, and plans from the result. Such a
 * request is never queued, because an earlier operation would invalidate the measurement.
 */
record MemoryRebalance(
        ClusterModel context, PlanEstimator estimator, Responder responder, OperationRequest.Start start) {
    private static final int MAX_NAMED_SLOTS = 5;

    /**
     * Answers a dry run or a refused request. For any other request, it passes on the plan.
     *
     * @param starter commits the plan and answers the request
     */
    void run(Consumer<OperationPlan> starter) {
        checkIdle();
        ShardWeights weights = MemoryPlanner.weights(context.state().map(), start.weights());
        Ownership owners = Ownership.of(context.state().map());
        List<Shard> shards = context.state().map().shards().stream()
                .filter(shard -> !shard.slots().isEmpty() || weights.of(shard.id()) > 0)
                .toList();
        Map<String, ShardMeasurement> results = new TreeMap<>();
        shards.forEach(shard -> ShardMeasurement.start(estimator.port(), shard, result -> {
            results.put(shard.id(), result);
            if (results.size() == shards.size()) {
                responder.attempt(() -> plan(results, owners, starter));
            }
        }));
    }

    private void checkIdle() {
        NotManaging.check(context, "run operations");
        Optional<Operation> live = context.state().operations().live().findFirst();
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

    private void plan(Map<String, ShardMeasurement> results, Ownership owners, Consumer<OperationPlan> starter) {
        checkUsable(results, owners);
        SlotUsage[] usage = new SlotUsage[KeySlot.SLOTS];
        Arrays.fill(usage, SlotUsage.EMPTY);
        Map<String, Long> memoryLeft = new HashMap<>();
        Map<String, MeasuringMethod> methods = new HashMap<>();
        results.forEach((shard, measured) -> {
            measured.usage().forEach((slot, used) -> usage[slot] = used);
            methods.put(shard, measured.method());
            measured.memoryLeft().ifPresent(bytes -> memoryLeft.put(shard, bytes));
        });
        SlotSizes sizes = new SlotSizes(slot -> usage[slot].estimatedBytes(), slot -> usage[slot].largestBytes());
        // Leave out the slots that the operation would skip or abort on.
        SlotSet pinned =
                start.settings().bigKeys() == BigKeyPolicy.LAST ? SlotSet.empty() : withBigKeys(SlotSet.all(), usage);
        ShardWeights weights = MemoryPlanner.weights(context.state().map(), start.weights());
        MemoryPlanner.Plan planned = MemoryPlanner.plan(owners, weights, sizes, memoryLeft, pinned);
        int slots = planned.moves().slots();
        String text = "rebalance by memory, moving " + slots + (slots == 1 ? " slot" : " slots") + ".";
        OperationPlan plan = OperationPlan.spreading(
                start.kind(), "", text, planned.moves().moves(), new Spread(Placement.BALANCED, start.weights()));
        if (start.dryRun()) {
            MemoryReport report = new MemoryReport(planned.balance(), methods);
            estimator.estimate(plan, start.settings(), estimated -> responder.answer(dryRun(estimated, usage, report)));
        } else if (plan.isEmpty()) {
            responder.refuse(RefusalCode.NOTHING_TO_DO, nothingToDo(planned.balance()));
        } else {
            starter.accept(plan);
        }
    }

    private SlotSet withBigKeys(SlotSet slots, SlotUsage[] usage) {
        long limit = start.settings().bigKeyBytes();
        return SlotSet.ofSlots(slots.stream().filter(slot -> usage[slot].largestBytes() > limit));
    }

    /** Replaces the estimated sizes with those that the plan is based on. The scan adds the big keys, which the server's slot statistics do not show. */
    private OperationResult.Planned dryRun(OperationResult.Planned estimated, SlotUsage[] usage, MemoryReport report) {
        List<Optional<ScanStats>> sizes = new ArrayList<>();
        for (SlotMove move : estimated.plan().moves()) {
            SlotSet slots = move.slots();
            ScanStats scan = estimated.weights().get(sizes.size()).orElse(new ScanStats(0, 0, SlotSet.empty(), 0));
            sizes.add(Optional.of(new ScanStats(
                    slots.stream().mapToLong(slot -> usage[slot].keys()).sum(),
                    slots.stream()
                            .mapToLong(slot -> usage[slot].estimatedBytes())
                            .sum(),
                    withBigKeys(slots, usage).union(scan.bigSlots()),
                    slots.stream()
                            .mapToLong(slot -> usage[slot].largestBytes())
                            .reduce(scan.biggestBytes(), Math::max))));
        }
        return new OperationResult.Planned(
                estimated.plan(), sizes, estimated.memoryLeft(), estimated.obstacles(), Optional.of(report));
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
