package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.Secret;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import io.slotkeeper.k8s.api.RedisResource;
import io.slotkeeper.k8s.coordinators.CoordinatorsException;
import io.slotkeeper.k8s.reconcile.Conditions.ClusterEvent;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.k8s.roll.RollPlan;
import io.slotkeeper.k8s.scale.ScalePlan;
import java.util.Optional;

/** What the steps of one reconciliation share: the cluster, the access to the API server, and the report. Methods block. */
record ClusterActions(RedisResource cluster, Applier applier, Claims claims, StatusReport report) {
    ResourceNames names() {
        return ResourceNames.of(cluster);
    }

    RedisClusterSpec spec() {
        return cluster.clusterSpec();
    }

    /** Returns whether the resource has its own coordinators instead of shared ones. */
    boolean ownsCoordinators() {
        return spec().coordinators().shared() == null;
    }

    /** Reads a Secret of the cluster's namespace from the API server. */
    Optional<Secret> secret(String name) {
        return applier.resource(Secret.class, names().namespace(), name);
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
