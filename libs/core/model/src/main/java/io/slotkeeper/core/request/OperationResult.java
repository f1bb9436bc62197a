package io.slotkeeper.core.request;

import io.slotkeeper.core.operation.MoveObstacle;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.protocol.ScanStats;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** The result of an {@link OperationRequest}. */
public sealed interface OperationResult extends Result
        permits OperationResult.Accepted, OperationResult.Planned, Result.Refused {
    /** The request is committed. */
    record Accepted(Operation operation) implements OperationResult {
        public Accepted {
            Objects.requireNonNull(operation);
        }
    }

    /**
     * The result of a dry run.
     *
     * @param weights the current size of the slots of each migration in the plan; empty where no node reported it in
     *     time
     * @param memoryLeft the free memory of each migration's target, in bytes; empty where the target has no limit, or
     *     did not report in time
     * @param obstacles the problems that would stop the operation, other than a lack of memory
     * @param memory the effect of a rebalance by memory; empty for other operations
     */
    record Planned(
            OperationPlan plan,
            List<Optional<ScanStats>> weights,
            List<OptionalLong> memoryLeft,
            List<MoveObstacle> obstacles,
            Optional<MemoryReport> memory)
            implements OperationResult {
        public Planned {
            Objects.requireNonNull(plan);
            weights = List.copyOf(weights);
            memoryLeft = List.copyOf(memoryLeft);
            obstacles = List.copyOf(obstacles);
            Objects.requireNonNull(memory);
        }

        /** Returns a warning for each target shard that would receive more data than it has memory for. */
        public Map<String, String> memoryWarnings() {
            Map<String, Long> incoming = new TreeMap<>();
            Map<String, Long> left = new TreeMap<>();
            for (int i = 0; i < plan.moves().size(); i++) {
                String target = plan.moves().get(i).to();
                incoming.merge(target, weights.get(i).map(ScanStats::bytes).orElse(0L), Long::sum);
                memoryLeft.get(i).ifPresent(bytes -> left.put(target, bytes));
            }
            Map<String, String> memoryWarnings = new TreeMap<>();
            left.forEach((shard, bytes) -> {
                if (incoming.get(shard) > bytes) {
                    memoryWarnings.put(
                            shard,
                            "Shard " + shard + " would receive " + incoming.get(shard) + " bytes but has room for only "
                                    + bytes
                                    + ", so the operation would pause. Free memory first, or raise maxmemory with `slotkeeper settings set`.");
                }
            });
            return memoryWarnings;
        }
    }
}
