package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Derives the state of a cluster's scheduled backups from its CronJob, Jobs and pods. Performs no I/O. */
final class BackupStatus {
    private static final String JOB_NAME_LABEL = "job-name";

    private final Optional<CronJob> cronJob;
    private final List<Job> newestFirst;
    private final List<Pod> pods;

    /**
     * A problem with the latest backup.
     *
     * @param reason the reason of the {@code BackupFailed} condition
     * @param text the message for the user
     */
    record Problem(String reason, String text) {}

    BackupStatus(Optional<CronJob> cronJob, List<Job> jobs, List<Pod> pods) {
        this.cronJob = cronJob;
        this.newestFirst = jobs.stream()
                .filter(job -> job.getStatus() != null && job.getStatus().getStartTime() != null)
                .filter(BackupStatus::isBackup)
                .sorted(Comparator.comparing((Job job) -> job.getStatus().getStartTime())
                        .reversed())
                .toList();
        this.pods = pods;
    }

    /** Returns whether a Job runs a backup. Users also create other Jobs from the CronJob, for example to restore. */
    private static boolean isBackup(Job job) {
        return job.getSpec().getTemplate().getSpec().getContainers().stream()
                .anyMatch(container -> container.getArgs().contains("backup"));
    }

    /** Returns the completion time of the last successful backup. */
    Optional<String> lastSuccessfulTime() {
        return cronJob.map(CronJob::getStatus).map(status -> status.getLastSuccessfulTime());
    }

    /** Returns a problem if the newest Job cannot start, or else if the newest finished Job has failed. */
    Optional<Problem> problem() {
        Optional<Job> newest = newestFirst.stream().findFirst();
        Optional<Problem> stuck = newest.filter(job -> finalCondition(job).isEmpty())
                .flatMap(job -> podsOf(job).stream()
                        .flatMap(pod -> PodDiagnosis.of(pod).stream())
                        .findFirst()
                        .map(cause -> new Problem(
                                "CannotBegin",
                                cause
                                        + ". No other backup can start until this one finishes: fix the cause, then delete the Job "
                                        + job.getMetadata().getName())));
        return stuck.or(() -> newestFirst.stream()
                .filter(job -> finalCondition(job).isPresent())
                .findFirst()
                .filter(job -> finalCondition(job).get().getType().equals("Failed"))
                .map(this::failure));
    }

    private Problem failure(Job job) {
        JobCondition finalCondition = finalCondition(job).orElseThrow();
        String name = job.getMetadata().getName();
        String cause = podsOf(job).stream()
                .flatMap(pod -> pod.getStatus().getContainerStatuses().stream())
                .flatMap(container -> Optional.ofNullable(container.getState().getTerminated()).stream())
                .map(ContainerStateTerminated::getMessage)
                .filter(Objects::nonNull)
                .flatMap(text -> text.lines().filter(line -> !line.isBlank()).reduce((first, last) -> last).stream())
                .findFirst()
                .orElseGet(() -> finalCondition.getReason() + ", " + finalCondition.getMessage());
        return new Problem(
                "JobFailed",
                "the backup " + name + ", started at " + job.getStatus().getStartTime() + ", has failed: " + cause
                        + " (kubectl logs job/" + name + ")");
    }

    private List<Pod> podsOf(Job job) {
        return pods.stream()
                .filter(pod -> job.getMetadata()
                        .getName()
                        .equals(pod.getMetadata().getLabels().get(JOB_NAME_LABEL)))
                .filter(pod -> pod.getStatus() != null)
                .toList();
    }

    /** Returns the Job's {@code Complete} or {@code Failed} condition, or empty while the Job is running. */
    private static Optional<JobCondition> finalCondition(Job job) {
        return job.getStatus().getConditions().stream()
                .filter(condition -> condition.getStatus().equals("True")
                        && List.of("Complete", "Failed").contains(condition.getType()))
                .findFirst();
    }
}
