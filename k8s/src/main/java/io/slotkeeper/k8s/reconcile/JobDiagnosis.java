package io.slotkeeper.k8s.reconcile;

import static io.slotkeeper.k8s.reconcile.LivePods.label;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Explains the state of a Job. Performs no I/O.
 *
 * @param candidates pods that include those of the Job
 */
record JobDiagnosis(Job job, List<Pod> candidates) {
    private static final String JOB_NAME_LABEL = "job-name";

    String name() {
        return job.getMetadata().getName();
    }

    boolean hasSucceeded() {
        return condition("Complete").isPresent();
    }

    boolean hasEnded() {
        return hasSucceeded() || failure().isPresent();
    }

    /** Returns the last output of a Job that has failed. */
    Optional<String> failure() {
        return condition("Failed")
                .map(failed -> pods().flatMap(pod -> PodDiagnosis.mainContainer(pod).stream())
                        .flatMap(container -> PodDiagnosis.lastLogLine(container.getState()).stream())
                        .findFirst()
                        .orElseGet(() -> failed.getReason() + ", " + failed.getMessage()));
    }

    /** Returns why the pod of a Job that has not ended cannot start. */
    Optional<String> obstacle() {
        return hasEnded()
                ? Optional.empty()
                : pods().flatMap(pod -> PodDiagnosis.of(pod).stream()).findFirst();
    }

    private Stream<Pod> pods() {
        return candidates.stream().filter(pod -> name().equals(label(pod, JOB_NAME_LABEL)));
    }

    private Optional<JobCondition> condition(String type) {
        return Stream.ofNullable(job.getStatus())
                .flatMap(status -> status.getConditions().stream())
                .filter(condition -> condition.getType().equals(type)
                        && condition.getStatus().equals("True"))
                .findFirst();
    }
}
