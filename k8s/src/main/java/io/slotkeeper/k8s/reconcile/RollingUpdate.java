package io.slotkeeper.k8s.reconcile;

import io.slotkeeper.k8s.api.RedisCluster;
import io.slotkeeper.k8s.api.RedisClusterStatus.UpdateStep;
import io.slotkeeper.k8s.coordinators.CoordinatorApi;
import io.slotkeeper.k8s.coordinators.CoordinatorsException;
import io.slotkeeper.k8s.roll.Roll;
import io.slotkeeper.k8s.roll.RollPlanner;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Executes the actions that the {@link RollPlanner} has chosen in one reconciliation, and reports them. Methods block.
 */
record RollingUpdate(
        RedisCluster cluster, Applier applier, Optional<CoordinatorApi> coordinators, StatusReport report) {
    /** Executes the planned actions. If a blocker is present, reports it and executes nothing. */
    void carryOut(Roll roll, Optional<Roll.Blocked> objection) {
        List<UpdateStep> steps = new ArrayList<>(roll.steps());
        report.rolling(roll);
        objection.ifPresent(why -> report.updateBlocked(why.reason().name(), why.text()));
        for (Roll.Action action : objection.isPresent() ? List.<Roll.Action>of() : roll.actions()) {
            if (action instanceof Roll.ReplacePod pod
                    && applier.replace(pod, cluster.getMetadata().getNamespace())) {
                tell("PodReplaced", "pod " + pod.pod() + " is outdated and was deleted to be recreated from the new template");
                steps.removeIf(step -> step.pod().equals(pod.pod()));
                steps.add(new UpdateStep(
                        pod.pod(),
                        pod.uid(),
                        report.now().truncatedTo(ChronoUnit.SECONDS).toString()));
            } else if (action instanceof Roll.SwitchOver over) {
                switchOver(over.shard());
            }
        }
        report.steps(steps);
    }

    private void switchOver(String shard) {
        try {
            coordinators.orElseThrow().switchover(shard);
            tell("HandedOver", "shard " + shard + " was switched over to a replica, so that the pod of the old primary can be replaced");
        } catch (CoordinatorsException e) {
            report.updateBlocked("SwitchoverRefused", "shard " + shard + " cannot be switched over yet: " + e.getMessage());
        }
    }

    private void tell(String reason, String text) {
        applier.record(cluster, new News(false, reason, text), report.now());
    }
}
