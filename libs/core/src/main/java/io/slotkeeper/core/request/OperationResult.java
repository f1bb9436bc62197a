package io.slotkeeper.core.request;

import io.slotkeeper.core.operation.MoveObstacle;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.protocol.ScanFigures;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** What comes of an {@link OperationRequest}. */
public sealed interface OperationResult extends Result
        permits OperationResult.Accepted, OperationResult.Planned, Result.Refused {
    /** It is committed. */
    record Accepted(Operation operation) implements OperationResult {
        public Accepted {
            Objects.requireNonNull(operation);
        }
    }

    /**
     * A dry run: what would be done.
     *
     * @param weights what the slots of each of the plan's moves hold now; empty where no node said so in time
     * @param memoryLeft bytes that the target of each move can take in; empty where it has no limit, or did not say so in time
     * @param obstacles what would stop the operation, apart from a lack of memory
     */
    record Planned(
            OperationPlan plan,
            List<Optional<ScanFigures>> weights,
            List<OptionalLong> memoryLeft,
            List<MoveObstacle> obstacles)
            implements OperationResult {
        public Planned {
            Objects.requireNonNull(plan);
            weights = List.copyOf(weights);
            memoryLeft = List.copyOf(memoryLeft);
            obstacles = List.copyOf(obstacles);
        }

        /** Without obstacles. */
        public Planned(OperationPlan plan, List<Optional<ScanFigures>> weights, List<OptionalLong> memoryLeft) {
            this(plan, weights, memoryLeft, List.of());
        }

        /** The shards that would get more than they have room for, each with a sentence. */
        public Map<String, String> tooLarge() {
            Map<String, Long> coming = new TreeMap<>();
            Map<String, Long> left = new TreeMap<>();
            for (int i = 0; i < plan.moves().size(); i++) {
                String target = plan.moves().get(i).to();
                coming.merge(target, weights.get(i).map(ScanFigures::bytes).orElse(0L), Long::sum);
                memoryLeft.get(i).ifPresent(bytes -> left.put(target, bytes));
            }
            Map<String, String> tooLarge = new TreeMap<>();
            left.forEach((shard, bytes) -> {
                if (coming.get(shard) > bytes) {
                    tooLarge.put(
                            shard,
                            "Shard " + shard + " would get " + coming.get(shard) + " bytes and has room for " + bytes
                                    + ": the operation would pause there. Raise its maxmemory first, or free memory.");
                }
            });
            return tooLarge;
        }
    }
}
