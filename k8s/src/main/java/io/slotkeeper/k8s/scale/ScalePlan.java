package io.slotkeeper.k8s.scale;

import io.slotkeeper.k8s.coordinators.CoordinatorsView.Operation;
import java.util.List;
import java.util.Optional;

/**
 * The scaling plan for one reconciliation.
 *
 * @param step the step to take now
 * @param running the operation in progress that changes the size or migrates slots
 * @param text what is in progress or being waited for; empty if the size matches the spec
 * @param blocked why the size cannot be changed to match the spec
 */
public record ScalePlan(Optional<Step> step, Optional<Operation> running, String text, Optional<Blocked> blocked) {
    /** The plan for a cluster whose size matches the spec. */
    public static final ScalePlan NONE = new ScalePlan(Optional.empty(), Optional.empty(), "", Optional.empty());

    /** Returns a plan that waits for a precondition, such as a pod that is still starting. */
    public static ScalePlan waiting(String text) {
        return new ScalePlan(Optional.empty(), Optional.empty(), text, Optional.empty());
    }

    static ScalePlan running(Operation operation, Optional<Blocked> blocked) {
        return new ScalePlan(Optional.empty(), Optional.of(operation), operation.text(), blocked);
    }

    static ScalePlan step(Step step, String text) {
        return new ScalePlan(Optional.of(step), Optional.empty(), text, Optional.empty());
    }

    /** Returns a plan that cannot continue until the user acts or the cause goes away. */
    public static ScalePlan blocked(String reason, String text) {
        return new ScalePlan(Optional.empty(), Optional.empty(), text, Optional.of(new Blocked(reason, text)));
    }

    /** Returns whether the cluster is being scaled towards the size in the spec. */
    public boolean isInProgress() {
        return step.isPresent() || running.isPresent() || (!text.isEmpty() && blocked.isEmpty());
    }

    /**
     * Returns whether running pods may be replaced. A paused operation allows it, because it may be waiting for the
     * update, for example to get more memory.
     */
    public boolean allowsRoll() {
        return step.isEmpty() && running.map(Operation::isPaused).orElse(true);
    }

    /** One request to the coordinators. Every step is safe to repeat. */
    public sealed interface Step {}

    /**
     * Starts an operation.
     *
     * @param kind the kind for {@code POST /v1/operations}
     * @param shard the shard to operate on; empty for {@code add-shard}
     * @param nodes the agent names
     */
    public record StartOperation(String kind, String shard, List<String> nodes) implements Step {
        public StartOperation {
            nodes = List.copyOf(nodes);
        }
    }

    /**
     * Promotes a replica by switchover, because the primary's pod will be removed.
     *
     * @param shard the shard ID that the coordinators assigned
     * @param to the agent name of the replica
     */
    public record Switchover(String shard, String to) implements Step {}

    /**
     * The reason why scaling cannot continue.
     *
     * @param reason the stable reason of the {@code ScalingBlocked} condition; the coordinators' reason code if they
     *     report one
     * @param text the message for the user
     */
    public record Blocked(String reason, String text) {}
}
