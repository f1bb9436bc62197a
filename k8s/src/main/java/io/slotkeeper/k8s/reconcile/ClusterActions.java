package io.slotkeeper.k8s.reconcile;

import io.slotkeeper.k8s.api.RedisResource;
import io.slotkeeper.k8s.coordinators.CoordinatorsException;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.k8s.roll.RollPlan;
import io.slotkeeper.k8s.scale.ScalePlan;

/** What the steps of one reconciliation share: the cluster, the access to the API server, and the report. Methods block. */
record ClusterActions(RedisResource cluster, Applier applier, Claims claims, StatusReport report) {
    ResourceNames names() {
        return ResourceNames.of(cluster);
    }

    /** Records an event that needs no action from the user. */
    void recordEvent(String reason, String text) {
        applier.recordEvent(cluster, new ClusterEvent(false, reason, text), report.now());
    }

    /** See {@link Applier#deletePod}. */
    boolean deletePod(RollPlan.ReplacePod pod) {
        return applier.deletePod(pod, names().namespace());
    }

    /** Runs one scaling step, and returns the plan for the status. */
    ScalePlan scale(String text, Runnable step) {
        try {
            step.run();
            recordEvent("Scaling", text);
            return ScalePlan.waiting(text);
        } catch (CoordinatorsException e) {
            return ScalePlan.blocked(
                    e.code(), "the request to the coordinators failed (" + text + "): " + e.getMessage());
        }
    }
}
