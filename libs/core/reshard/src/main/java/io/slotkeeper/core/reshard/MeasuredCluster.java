package io.slotkeeper.core.reshard;

import io.slotkeeper.core.migrate.PlanEstimator;
import io.slotkeeper.core.migrate.ShardMeasurement;
import io.slotkeeper.core.operation.BigKeyPolicy;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.plan.MemoryBalance;
import io.slotkeeper.core.plan.MemoryPlanner;
import io.slotkeeper.core.plan.Ownership;
import io.slotkeeper.core.plan.ShardWeights;
import io.slotkeeper.core.plan.SlotSizes;
import io.slotkeeper.core.protocol.MeasuringMethod;
import io.slotkeeper.core.protocol.ScanStats;
import io.slotkeeper.core.protocol.SlotUsage;
import io.slotkeeper.core.request.MemoryReport;
import io.slotkeeper.core.request.OperationResult;
import io.slotkeeper.core.slot.SlotSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The successful measurements of all shards, as input for the planner and for the result of a dry run. */
final class MeasuredCluster {
    private final Map<Integer, SlotUsage> usage = new HashMap<>();
    private final Map<String, Long> memoryLeft = new HashMap<>();
    private final Map<String, MeasuringMethod> methods = new HashMap<>();
    private final SlotSizes sizes;
    private final MoveSettings settings;

    MeasuredCluster(Map<String, ShardMeasurement> shards, MoveSettings settings) {
        this.settings = settings;
        shards.forEach((shard, measured) -> {
            usage.putAll(measured.usage());
            methods.put(shard, measured.method());
            measured.memoryLeft().ifPresent(bytes -> memoryLeft.put(shard, bytes));
        });
        sizes = new SlotSizes(
                slot -> usage(slot).estimatedBytes(), slot -> usage(slot).largestBytes());
    }

    private SlotUsage usage(int slot) {
        return usage.getOrDefault(slot, SlotUsage.EMPTY);
    }

    /** Plans the rebalance, without the slots that the operation would skip or abort on. */
    MemoryPlanner.Plan plan(Ownership current, ShardWeights weights) {
        SlotSet pinned = settings.bigKeys() == BigKeyPolicy.LAST ? SlotSet.empty() : withBigKeys(SlotSet.all());
        return MemoryPlanner.plan(current, weights, sizes, memoryLeft, pinned);
    }

    private SlotSet withBigKeys(SlotSet slots) {
        return SlotSet.ofSlots(slots.stream().filter(slot -> sizes.largestKeyBytes(slot) > settings.bigKeyBytes()));
    }

    /** Builds the result of a dry run from the usual estimates, but with the sizes that the plan is based on. */
    OperationResult.Planned dryRun(OperationPlan plan, MemoryBalance balance, PlanEstimator.Estimates estimates) {
        return new OperationResult.Planned(
                plan,
                IntStream.range(0, plan.moves().size())
                        .mapToObj(i -> Optional.of(stats(
                                plan.moves().get(i).slots(),
                                estimates.slotStats().get(i))))
                        .toList(),
                estimates.memoryLeft(),
                estimates.obstacles(),
                Optional.of(new MemoryReport(balance, methods)));
    }

    /** The scan adds the big keys, which the server's slot statistics do not show. */
    private ScanStats stats(SlotSet slots, Optional<ScanStats> scan) {
        return new ScanStats(
                slots.stream().mapToLong(slot -> usage(slot).keys()).sum(),
                sizes.bytes(slots),
                withBigKeys(slots).union(scan.map(ScanStats::bigSlots).orElse(SlotSet.empty())),
                slots.stream()
                        .mapToLong(sizes::largestKeyBytes)
                        .reduce(scan.map(ScanStats::biggestBytes).orElse(0L), Math::max));
    }
}
