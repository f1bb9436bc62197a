package io.slotkeeper.k8s.roll;

import io.slotkeeper.k8s.api.RedisClusterStatus.UpdateStep;
import java.util.List;
import java.util.Optional;

/**
 * The plan of a rolling update for one reconciliation.
 *
 * @param actions the actions to execute now
 * @param steps the replaced pods that are not back in sync yet; does not include the pods in {@code actions}
 * @param blocked why the update cannot continue although pods are outdated
 * @param outdated the number of pods that still have to be replaced
 */
public record RollPlan(List<Action> actions, List<UpdateStep> steps, Optional<Blocked> blocked, int outdated) {
    public RollPlan {
        actions = List.copyOf(actions);
        steps = List.copyOf(steps);
    }

    /** One action of a rolling update. Every action is safe to repeat. */
    public sealed interface Action {}

    /**
     * Deletes a pod so that its StatefulSet recreates it.
     *
     * @param uid the UID of the pod, so that a successor with the same name is not deleted
     */
    public record ReplacePod(String pod, String uid) implements Action {}

    /**
     * Promotes a replica by switchover, so that the pod of the old primary can be replaced next.
     *
     * @param shard the shard ID that the coordinators assigned
     */
    public record SwitchOver(String shard) implements Action {}

    /**
     * The reason why a rolling update cannot continue.
     *
     * @param reason the stable reason of the {@code UpdateBlocked} condition
     * @param text the message for the user
     */
    public record Blocked(Reason reason, String text) {}

    /** The reasons why a rolling update cannot continue. The constant names appear as condition reasons. */
    public enum Reason {
        /** A replaced pod did not get back in sync within the step timeout. */
        StepTimedOut,
        /** No coordinator answers, or there is no leader. */
        CoordinatorsUnreachable,
        /** A coordinator is not ready, so no other coordinator is restarted. */
        CoordinatorAway,
        /** No maintenance window is open. */
        OutsideMaintenanceWindow,
        /** The coordinators report a finding for the shard, or one of its pods is not ready. */
        ShardNotSafe,
        /** The primary is the only node of its shard. */
        NoReplica,
        /** A new pod and the running pods could not authenticate to each other. */
        PasswordNotAccepted
    }
}
