package io.slotkeeper.core.request;

import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.plan.Placement;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** A request to start or control an operation. */
public sealed interface OperationRequest extends Request<OperationResult> {
    /**
     * Starts an operation.
     *
     * @param kind the type of the operation
     * @param slots the slots to migrate for {@link OperationKind#MOVE}; otherwise empty
     * @param shard the target shard, or the shard that gives up its slots; empty for a rebalance, and for a dry run
     *     that only measures slots
     * @param placement how slots are distributed when several shards can receive them
     * @param weights the weight of each shard; a shard that is not listed has weight 1
     * @param nodes the agent names or node ids for a new shard, primary first; empty to use any spares
     * @param settings the throttle and the big-key policy
     * @param dryRun only plan the operation
     */
    record Start(
            OperationKind kind,
            SlotSet slots,
            String shard,
            Placement placement,
            Map<String, Double> weights,
            List<String> nodes,
            MoveSettings settings,
            boolean dryRun)
            implements OperationRequest {
        public Start {
            Objects.requireNonNull(kind);
            Objects.requireNonNull(slots);
            Objects.requireNonNull(shard);
            Objects.requireNonNull(placement);
            weights = new TreeMap<>(weights);
            nodes = List.copyOf(nodes);
            Objects.requireNonNull(settings);
        }

        /** Creates a dry run that only measures the size of the slots. */
        public static Start sizeQuery(SlotSet slots) {
            return new Start(
                    OperationKind.MOVE,
                    slots,
                    "",
                    Placement.BALANCED,
                    Map.of(),
                    List.of(),
                    MoveSettings.DEFAULTS,
                    true);
        }

        /** Returns whether this request only measures the size of the slots. */
        public boolean isSizeQuery() {
            return kind == OperationKind.MOVE && dryRun && shard.isEmpty();
        }
    }

    /**
     * Controls an operation in progress.
     *
     * @param id the id of the operation
     * @param action the action to apply
     * @param keysPerSecond for {@link Action#THROTTLE}: the maximum number of keys per second, or 0 for no limit
     */
    record Control(long id, Action action, long keysPerSecond) implements OperationRequest {
        public Control {
            Objects.requireNonNull(action);
            MoveSettings.checkKeysPerSecond(keysPerSecond);
        }
    }

    /** The actions that control an operation. */
    enum Action {
        /** Finishes the open batches, and then stops until the operation is resumed. */
        PAUSE,
        /** Continues a paused operation. */
        RESUME,
        /** Changes the rate limit. */
        THROTTLE,
        /** Finishes or rolls back the open batches. All other slots stay where they are. */
        ABORT
    }
}
