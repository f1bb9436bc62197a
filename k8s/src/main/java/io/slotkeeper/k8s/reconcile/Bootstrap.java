package io.slotkeeper.k8s.reconcile;

import static io.slotkeeper.k8s.reconcile.LivePods.name;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.slotkeeper.k8s.reconcile.ClusterReconciler.LiveResources;
import io.slotkeeper.k8s.render.ResourceNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Loads the initial data once. Success is recorded in the condition {@code Bootstrapped} and on the coordinators' volume claims, so a
 * resource that is created again over kept volumes does not repeat it. If both records are lost, the command refuses the existing keys.
 *
 * <p>An instance serves one reconciliation, and blocks.
 */
final class Bootstrap {
    private static final String DONE = "slotkeeper.io/bootstrapped";

    private final ClusterActions actions;
    private final Optional<JobDiagnosis> job;
    private final boolean wanted;

    Bootstrap(ClusterActions actions, LiveResources live, List<Pod> pods) {
        this.actions = actions;
        this.wanted = actions.spec().bootstrap() != null;
        this.job = live.all(Job.class)
                .filter(each -> name(each).equals(actions.names().bootstrap()))
                .filter(each -> each.hasOwnerReferenceFor(actions.cluster()))
                .findFirst()
                .map(each -> new JobDiagnosis(each, LivePods.ofComponent(pods, ResourceNames.BOOTSTRAP)));
    }

    /** Returns whether the data is yet to be loaded. */
    boolean isPending() {
        return wanted
                && !actions.report().isBootstrapped()
                && job.filter(JobDiagnosis::hasSucceeded).isEmpty()
                && claims().stream()
                        .noneMatch(claim -> claim.getMetadata().getAnnotations().containsKey(DONE));
    }

    private List<PersistentVolumeClaim> claims() {
        return actions.claims().of(ResourceNames.COORDINATOR);
    }

    /** Sets the condition. */
    void report() {
        if (!isPending()) {
            if (wanted) {
                actions.report().bootstrapped();
            }
            return;
        }
        String name = actions.names().bootstrap();
        Optional<String> problem = job.flatMap(each -> each.failure().or(each::obstacle));
        problem.ifPresent(cause -> actions.report()
                .degraded(
                        "BootstrapFailed",
                        cause + " (kubectl logs job/" + name
                                + "). Correct spec.bootstrap, or delete the Job to try again"));
        actions.report()
                .bootstrapping(
                        job.isEmpty() ? "the data is loaded when all shards serve" : "see kubectl logs job/" + name);
    }

    /**
     * Starts the Job, or records its success. A Job that does not run is replaced if the spec has changed.
     *
     * @param serving whether all shards serve
     */
    void advance(Job desired, boolean serving) {
        if (!isPending()) {
            claims().forEach(claim -> actions.claims().annotate(claim, Map.of(DONE, "true")));
        } else if (job.isEmpty() && serving) {
            actions.applier().createIfAbsent(desired);
        } else {
            job.filter(each -> each.failure().or(each::obstacle).isPresent())
                    .map(JobDiagnosis::job)
                    .filter(existing ->
                            !LivePods.digest(existing.getMetadata()).equals(LivePods.digest(desired.getMetadata())))
                    .ifPresent(actions.applier()::delete);
        }
    }
}
