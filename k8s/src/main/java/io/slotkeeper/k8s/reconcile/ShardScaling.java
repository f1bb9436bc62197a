package io.slotkeeper.k8s.reconcile;

import io.slotkeeper.k8s.coordinators.CoordinatorApi;
import io.slotkeeper.k8s.scale.ScalePlan;

/** Executes the step that the {@link ScalePlanner} has chosen in one reconciliation. Methods block. */
record ShardScaling(ClusterActions actions, CoordinatorApi coordinators) {
    /** Executes the plan's step, if it has one, and returns the plan for the status. */
    ScalePlan execute(ScalePlan plan) {
        if (plan.step().isEmpty()) {
            return plan;
        }
        if (!actions.report().before().update().isEmpty()) {
            return ScalePlan.waiting("scaling waits until the replaced pods are back in sync");
        }
        ScalePlan result = actions.scale(plan.text(), () -> request(plan.step().get()));
        return result.blocked().isPresent() ? result : plan;
    }

    private void request(ScalePlan.Step step) {
        if (step instanceof ScalePlan.StartOperation start) {
            coordinators.startOperation(
                    start.kind(),
                    start.shard(),
                    start.nodes(),
                    actions.cluster().clusterSpec().migration());
        } else if (step instanceof ScalePlan.Switchover switchover) {
            coordinators.switchover(switchover.shard(), switchover.to());
        }
    }
}
