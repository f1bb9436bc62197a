package io.slotkeeper.k8s.reconcile;

import io.slotkeeper.k8s.api.RedisClusterStatus.UpdateStep;
import io.slotkeeper.k8s.coordinators.CoordinatorApi;
import io.slotkeeper.k8s.coordinators.CoordinatorsException;
import io.slotkeeper.k8s.roll.RollPlan;
import io.slotkeeper.k8s.roll.RollPlanner;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Executes the actions that the {@link RollPlanner} has chosen in one reconciliation, and reports them. Methods block.
 */
record RollingUpdate(ClusterActions actions, Optional<CoordinatorApi> coordinators) {
    /** Executes the planned actions. If a blocker is present, reports it and executes nothing. */
    void execute(RollPlan roll, Optional<RollPlan.Blocked> blocker) {
        StatusReport report = actions.report();
        List<UpdateStep> steps = new ArrayList<>(roll.steps());
        report.rolling(roll);
        blocker.ifPresent(blocked -> report.updateBlocked(blocked.reason().name(), blocked.text()));
        for (RollPlan.Action action : blocker.isPresent() ? List.<RollPlan.Action>of() : roll.actions()) {
            if (action instanceof RollPlan.ReplacePod pod && actions.deletePod(pod)) {
                actions.recordEvent(
                        "PodReplaced",
                        "pod " + pod.pod() + " is outdated and was deleted to be recreated from the new template");
                steps.removeIf(step -> step.pod().equals(pod.pod()));
                steps.add(new UpdateStep(
                        pod.pod(),
                        pod.uid(),
                        report.now().truncatedTo(ChronoUnit.SECONDS).toString()));
            } else if (action instanceof RollPlan.SwitchOver switchover) {
                switchOver(switchover.shard());
            }
        }
        report.steps(steps);
    }

    private void switchOver(String shard) {
        try {
            coordinators.orElseThrow().switchover(shard);
            actions.recordEvent(
                    "HandedOver",
                    "shard " + shard
                            + " was switched over to a replica, so that the pod of the old primary can be replaced");
        } catch (CoordinatorsException e) {
            actions.report()
                    .updateBlocked(
                            "SwitchoverRefused", "shard " + shard + " cannot be switched over yet: " + e.getMessage());
        }
    }
}
