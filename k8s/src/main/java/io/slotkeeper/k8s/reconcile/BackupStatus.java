package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Derives the state of a cluster's scheduled backups from its CronJob, Jobs and pods. Performs no I/O. */
final class BackupStatus {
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
        List<JobDiagnosis> jobs =
                newestFirst.stream().map(job -> new JobDiagnosis(job, pods)).toList();
        return jobs.stream()
                .findFirst()
                .flatMap(BackupStatus::obstacle)
                .or(() ->
                        jobs.stream().filter(JobDiagnosis::hasEnded).findFirst().flatMap(BackupStatus::failure));
    }

    private static Optional<Problem> obstacle(JobDiagnosis backup) {
        return backup.obstacle()
                .map(cause -> new Problem(
                        "CannotBegin",
                        cause
                                + ". No other backup can start until this one finishes: fix the cause, then delete the Job "
                                + backup.name()));
    }

    private static Optional<Problem> failure(JobDiagnosis backup) {
        return backup.failure()
                .map(cause -> new Problem(
                        "JobFailed",
                        "the backup " + backup.name() + ", started at "
                                + backup.job().getStatus().getStartTime() + ", has failed: " + cause
                                + " (kubectl logs job/" + backup.name() + ")"));
    }
}
